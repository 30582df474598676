// Responds to init, and then does what the variable DO names. It reports on its standard error.
package main

import (
	"bufio"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	mathrand "math/rand"
	"os"
	"os/signal"
	"syscall"
	"time"
)

func report(values ...any) { fmt.Fprintln(os.Stderr, values...) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// write runs in the first process. Each later one reports the file.
func write(flags int, then func(*os.File)) func() {
	return func() {
		if time.Now().Second() > 0 {
			content, err := os.ReadFile("/data/a")
			report(string(content), os.IsNotExist(err))
			return
		}
		file := must(os.OpenFile("/data/a", os.O_CREATE|os.O_WRONLY|flags, 0o644))
		file.WriteString("x")
		then(file)
	}
}

var actions = map[string]func(){
	"sleep": func() {
		start := time.Now()
		time.Sleep(1500 * time.Millisecond)
		report(time.Since(start).Round(time.Microsecond), time.Now().UTC().Format(time.RFC3339))
	},
	"time": func() { report(time.Now().UnixNano()) },
	"random": func() {
		bytes := make([]byte, 8)
		rand.Read(bytes)
		report(bytes, mathrand.Int())
	},
	"environment": func() {
		report(os.Getenv("HOSTNAME"), os.Getenv("HOME") == "", string(must(os.ReadFile("settings.txt"))))
		_, err := os.ReadFile("/etc/passwd")
		report(os.IsNotExist(err), os.WriteFile("/tmp/foretell-calls.log", nil, 0o644))
	},
	"files": func() {
		os.MkdirAll("/data/d/e", 0o755)
		file := must(os.Create("/data/d/a"))
		file.WriteString("hello")
		file.WriteAt([]byte("j"), 0)
		other := must(os.OpenFile("/data/d/a", os.O_WRONLY|os.O_APPEND, 0))
		file.WriteString("!")
		other.WriteString("?")
		report(must(file.Seek(-2, io.SeekEnd)), string(must(io.ReadAll(file))))
		time.Sleep(time.Second)
		file.Truncate(4)
		os.Rename("/data/d/a", "/data/d/b")
		os.Remove("/data/d/e")
		for _, entry := range must(os.ReadDir("/data/d")) {
			report(entry.Name(), string(must(os.ReadFile("/data/d/b"))), must(entry.Info()).ModTime().UTC().Truncate(time.Second))
		}
	},
	"unsynced": write(0, func(*os.File) {}),
	"synced":   write(0, func(file *os.File) { file.Sync(); file.WriteString("y") }),
	"o-sync":   write(os.O_SYNC, func(*os.File) {}),
	"panic":    func() { var missing map[int]int; missing[1] = 1 },
	"exit":     func() { report("bad settings"); os.Exit(3) },
	"socket":   func() { syscall.Shutdown(3, 0) },
	"signal":   func() { signal.Notify(make(chan os.Signal, 1), os.Interrupt) },
	"spin": func() {
		for start := time.Now(); time.Since(start) < time.Second; {
		}
	},
	"loop": func() {
		for {
		}
	},
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var message struct{ Dest string }
		json.Unmarshal(lines.Bytes(), &message)
		fmt.Printf(`{"src":%q,"dest":"c0","body":{"type":"init_ok","in_reply_to":1}}`+"\n", message.Dest)
		go actions[os.Getenv("DO")]()
	}
}

# yaml-language-server: $schema=../foretell.schema.json
#
# A chat server broadcasts each message with unchanged socket.io. A client reconnects by itself, but never gets the messages
# that were broadcast in the meantime. With CATCH_UP, the server sends them after each reconnect. The first hunt finds the
# lost message, and the second finds no failure:
#
#     npm install --prefix scenarios/programs
#     foretell hunt scenarios/programs/socket-io.yaml
#     foretell hunt scenarios/programs/socket-io.yaml --set nodes.chat.env.CATCH_UP=true
name: A chat with socket.io
question: Does a client that reconnects get every message?
duration: 2s
nodes:
  # The server keeps the messages in memory.
  chat: { code: ./socket-io/server.ts, env: { CATCH_UP: "false" }, never: [crash] }
clients:
  app:
    target: chat
    driver: ./socket-io/driver.ts
    arrivals: poisson(20/s)
    keys: uniform(3)
    operations: { append: 50%, read: 50% }
expect:
  - linearizable(app)

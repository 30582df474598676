/** The deliberate differences between the simulated modules and those of Node 26. `a.b` is a property, and `a#b` a method. */

const OF_EMITTERS = `addListener emit eventNames getMaxListeners listenerCount listeners off on once
    prependListener prependOnceListener rawListeners removeAllListeners removeListener
    setMaxListeners`;
const OF_STREAMS = `compose cork destroy drop end every filter find flatMap forEach isPaused
    iterator map pause pipe push read reduce resume setDefaultEncoding setEncoding some take
    toArray uncork unpipe unshift wrap`;
const OF_SOCKETS = `address connect destroySoon getTypeOfService ref resetAndDestroy setKeepAlive setNoDelay
    setTimeout setTypeOfService unref`;
const OF_ASSERT = 'Assert AssertionError doesNotReject doesNotThrow rejects throws';
const OF_RESOLVERS = `getServers resolve resolve4 resolve6 resolveAny resolveCaa resolveCname resolveMx
    resolveNaptr resolveNs resolvePtr resolveSoa resolveSrv resolveTlsa reverse setServers`;
const OF_DNS = `${OF_RESOLVERS} getDefaultResultOrder lookupService setDefaultResultOrder`;

/** Functions and classes that end the run as inconclusive when they are called, and name the call site. */
const STUBS = {
  'assert.': OF_ASSERT,
  'assert/strict.': `${OF_ASSERT} strict`,
  'async_hooks.': 'createHook executionAsyncId executionAsyncResource triggerAsyncId',
  'async_hooks.AsyncResource#': 'asyncId triggerAsyncId',
  'buffer.': 'File resolveObjectURL transcode',
  'buffer.Buffer.': 'copyBytesFrom stringLength',
  'console.': 'Console context createTask',
  'crypto.': `Certificate Cipheriv Decipheriv DiffieHellman DiffieHellmanGroup ECDH Hash Hmac KeyObject Sign
    Verify X509Certificate argon2 argon2Sync checkPrime checkPrimeSync createCipheriv createDecipheriv
    createDiffieHellman createDiffieHellmanGroup createECDH createMac createPrivateKey createPublicKey
    createSecretKey createSign createVerify decapsulate diffieHellman encapsulate generateKey generateKeyPair
    generateKeyPairSync generateKeySync generatePrime generatePrimeSync getCipherInfo getCiphers getCurves
    getDiffieHellman getFips getMacs hkdf hkdfSync parsePKCS12 pbkdf2 pbkdf2Sync privateDecrypt privateEncrypt
    publicDecrypt publicEncrypt randomFill scrypt scryptSync secureHeapUsed setEngine setFips sign verify`,
  'crypto.createHash()#': `${OF_EMITTERS} ${OF_STREAMS} copy write`,
  'crypto.createHmac()#': `${OF_EMITTERS} ${OF_STREAMS} write`,
  'crypto.subtle#': `decapsulateBits decapsulateKey decrypt deriveBits deriveKey encapsulateBits
    encapsulateKey encrypt exportKey generateKey getPublicKey importKey sign unwrapKey verify wrapKey`,
  'diagnostics_channel.': 'BoundedChannel Channel boundedChannel subscribe unsubscribe',
  'diagnostics_channel.channel()#': 'bindStore subscribe unbindStore unsubscribe',
  'diagnostics_channel.tracingChannel()#': 'subscribe unsubscribe',
  'dns.': `${OF_DNS} Resolver resolveTxt`,
  'dns/promises.Resolver#': `${OF_RESOLVERS} cancel setLocalAddress`,
  'dns/promises.': OF_DNS,
  'events.': 'EventEmitterAsyncResource getEventListeners on',
  'fs.': `Dir Dirent FileReadStream FileWriteStream ReadStream Stats Utf8Stream WriteStream cp cpSync glob
    globSync lchown lchownSync lutimes lutimesSync mkdtempDisposableSync mkstemp mkstempSync openAsBlob
    openAsBlobSync opendir opendirSync statfs statfsSync symlink symlinkSync unwatchFile watch watchFile`,
  'fs/promises.': 'cp glob lchmod lchown lutimes mkdtempDisposable mkstemp opendir statfs symlink watch',
  'http.': 'CloseEvent MessageEvent WebSocket setGlobalProxyFromEnv setMaxIdleHTTPParsers',
  'http.ServerResponse#': 'writeEarlyHints writeInformation writeProcessing',
  'https.Server#': 'addContext getTicketKeys setSecureContext setTicketKeys',
  'net.': `BlockList BoundSocket SocketAddress getDefaultAutoSelectFamily
    getDefaultAutoSelectFamilyAttemptTimeout setDefaultAutoSelectFamily
    setDefaultAutoSelectFamilyAttemptTimeout`,
  'os.': `cpus freemem getPriority loadavg machine setPriority totalmem uptime version`,
  'path.': 'matchesGlob toNamespacedPath',
  'path.win32.': `basename dirname extname format isAbsolute join matchesGlob normalize parse relative resolve
    toNamespacedPath`,
  'path/posix.': 'matchesGlob toNamespacedPath',
  'perf_hooks.': `Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver
    PerformanceObserverEntryList PerformanceResourceTiming createHistogram createSlidingWindowHistogram
    eventLoopUtilization importHistogram monitorEventLoopDelay timerify`,
  'perf_hooks.performance#': `addEventListener clearMarks clearMeasures dispatchEvent eventLoopUtilization getEntries
    getEntriesByName getEntriesByType mark measure removeEventListener timerify toJSON`,
  'process.': `abort addUncaughtExceptionCaptureCallback availableMemory chdir cpuUsage dlopen execve
    getActiveResourcesInfo getgroups initgroups kill loadEnvFile memoryUsage openStdin reallyExit
    resourceUsage setUncaughtExceptionCaptureCallback setegid seteuid setgid setgroups setuid threadCpuUsage
    umask`,
  'process.finalization.': 'register registerBeforeExit unregister',
  'process.stderr#': `${OF_STREAMS} ${OF_SOCKETS}`,
  'process.stdin#': `${OF_EMITTERS} ${OF_STREAMS} ${OF_SOCKETS} write`,
  'process.stdout#': `${OF_STREAMS} ${OF_SOCKETS}`,
  'querystring.': 'unescapeBuffer',
  'readline.': 'Interface clearLine clearScreenDown cursorTo emitKeypressEvents moveCursor',
  'readline/promises.': 'Interface Readline',
  'stream.': 'duplexPair',
  'stream.Duplex.': 'fromWeb toWeb',
  'stream.Readable.': 'fromWeb toWeb',
  'stream.Writable.': 'fromWeb toWeb writeKnownBuffer',
  'stream/web.': 'CompressionStream DecompressionStream TextDecoderStream TextEncoderStream',
  'tls.': `SecureContext Server TLSSocket checkServerIdentity convertALPNProtocols createSecureContext
    createServer getCACertificates getCertificateCompressionAlgorithms getCiphers setDefaultCACertificates`,
  'tty.': 'ReadStream WriteStream',
  'url.': 'URLPattern domainToASCII domainToUnicode fileURLToPathBuffer resolveObject urlToHttpOptions',
  'url.URL.': 'createObjectURL revokeObjectURL',
  'url.Url#': 'parse parseHost resolve resolveObject',
  'util.': `MIMEParams MIMEType aborted convertProcessSignalToExitCode debounce debug diff getSystemErrorMap
    getSystemErrorMessage getSystemErrorName isArray isPartialDeepStrictEqual parseArgs parseEnv
    setTraceSigInt styleText throttle toUSVString transferableAbortController transferableAbortSignal`,
  'worker_threads.': `BroadcastChannel MessageChannel MessagePort Worker getEnvironmentData
    isMarkedAsUntransferable markAsUntransferable moveMessagePortToContext postMessageToThread
    receiveMessageOnPort setEnvironmentData`,
  'worker_threads.locks#': 'query request',
};

const STREAM = 'stream.Duplex.prototype < stream.Readable.prototype < stream.prototype < events.prototype';

const OTHERS = {
  // This is undocumented.
  'process.moduleLoadList': 'missing',
  // The package `buffer` needs this.
  'buffer.Buffer.TYPED_ARRAY_SUPPORT': 'extra',
  // The package `readable-stream` exports this function under a second name.
  'stream.finished.finished': 'extra',
  // In Node, this style is a function that colours the parts of a regular expression.
  'util.inspect.styles#regexp': 'missing',
  // All functions of `path.win32` are stubs.
  'path.win32.posix': 'path.win32.posix [], but in Node path []',
  'path.win32.win32': 'path.win32.win32 [], but in Node path.win32 []',
  // These are not streams, because loading the streams would slow the start of each program that logs or hashes.
  'crypto.createHash()': `crypto.createHash() [], but in Node crypto.createHash() [stream.Transform.prototype < ${STREAM}]`,
  'crypto.createHmac()': `crypto.createHmac() [], but in Node crypto.createHmac() [stream.Transform.prototype < ${STREAM}]`,
  'process.stdin': `process.stdin [], but in Node process.stdin [net.Socket.prototype < ${STREAM}]`,
  'process.stdout': `process.stdout [events.prototype], but in Node process.stdout [net.Socket.prototype < ${STREAM}]`,
  'process.stderr': `process.stderr [events.prototype], but in Node process.stderr [net.Socket.prototype < ${STREAM}]`,
};

/** The kind of each difference, by its path. */
export const DELIBERATE: ReadonlyMap<string, string> = new Map([
  ...Object.entries(STUBS).flatMap(([owner, names]) =>
    names.split(/\s+/).map((name) => [owner + name, 'stub'] as const),
  ),
  ...Object.entries(OTHERS),
]);

/** The deliberate differences between the simulated modules and those of Node 20. `a.b` is a property, and `a#b` a method. */

const OF_EMITTERS = `addListener emit eventNames getMaxListeners listenerCount listeners off on once
    prependListener prependOnceListener rawListeners removeAllListeners removeListener
    setMaxListeners`;
const OF_STREAMS = `asIndexedPairs compose cork destroy drop end every filter find flatMap forEach isPaused
    iterator map pause pipe push read reduce resume setDefaultEncoding setEncoding some take
    toArray uncork unpipe unshift wrap`;
const OF_SOCKETS = 'address connect destroySoon ref resetAndDestroy setKeepAlive setNoDelay setTimeout unref';
const OF_ASSERT = 'AssertionError CallTracker doesNotReject doesNotThrow rejects throws';
const OF_RESOLVERS = `getServers resolve resolve4 resolve6 resolveAny resolveCaa resolveCname resolveMx
    resolveNaptr resolveNs resolvePtr resolveSoa resolveSrv reverse setServers`;
const OF_DNS = `${OF_RESOLVERS} getDefaultResultOrder lookupService setDefaultResultOrder`;

/** Functions and classes that end the run as inconclusive when they are called, and name the call site. */
const STUBS = {
  'assert.': OF_ASSERT,
  'assert/strict.': `${OF_ASSERT} strict`,
  'async_hooks.': 'createHook executionAsyncId executionAsyncResource triggerAsyncId',
  'async_hooks.AsyncResource#': 'asyncId triggerAsyncId',
  'buffer.': 'File SlowBuffer resolveObjectURL transcode',
  'buffer.Buffer.': 'copyBytesFrom',
  'console.': 'Console context createTask',
  'crypto.': `Certificate Cipher Cipheriv Decipher Decipheriv DiffieHellman DiffieHellmanGroup ECDH Hash
    Hmac KeyObject Sign Verify X509Certificate checkPrime checkPrimeSync createCipheriv
    createDecipheriv createDiffieHellman createDiffieHellmanGroup createECDH createPrivateKey
    createPublicKey createSecretKey createSign createVerify diffieHellman generateKey
    generateKeyPair generateKeyPairSync generateKeySync generatePrime generatePrimeSync
    getCipherInfo getCiphers getCurves getDiffieHellman getFips hkdf hkdfSync pbkdf2 pbkdf2Sync
    privateDecrypt privateEncrypt publicDecrypt publicEncrypt randomFill scrypt scryptSync
    secureHeapUsed setEngine setFips sign verify`,
  'crypto.createHash()#': `${OF_EMITTERS} ${OF_STREAMS} copy write`,
  'crypto.createHmac()#': `${OF_EMITTERS} ${OF_STREAMS} write`,
  'crypto.subtle#': `decrypt deriveBits deriveKey encrypt exportKey generateKey importKey sign unwrapKey verify
    wrapKey`,
  'diagnostics_channel.': 'Channel subscribe unsubscribe',
  'diagnostics_channel.channel()#': 'bindStore subscribe unbindStore unsubscribe',
  'diagnostics_channel.tracingChannel()#': 'subscribe unsubscribe',
  'dns.': `${OF_DNS} Resolver resolveTxt`,
  'dns/promises.Resolver#': `${OF_RESOLVERS} cancel setLocalAddress`,
  'dns/promises.': OF_DNS,
  'events.': 'EventEmitterAsyncResource getEventListeners on',
  'fs.': `Dir Dirent FileReadStream FileWriteStream ReadStream Stats WriteStream cp cpSync lchown lchownSync
    lutimes lutimesSync openAsBlob opendir opendirSync statfs statfsSync symlink symlinkSync unwatchFile
    watch watchFile`,
  'fs/promises.': 'cp lchmod lchown lutimes opendir statfs symlink watch',
  'http.': 'setMaxIdleHTTPParsers',
  'http.ServerResponse#': 'writeEarlyHints writeHeader writeProcessing',
  'https.Server#': 'addContext getTicketKeys setOptions setSecureContext setTicketKeys',
  'net.': `BlockList SocketAddress getDefaultAutoSelectFamily getDefaultAutoSelectFamilyAttemptTimeout
    setDefaultAutoSelectFamily setDefaultAutoSelectFamilyAttemptTimeout`,
  'os.': `cpus freemem getPriority loadavg machine setPriority totalmem uptime version`,
  'path.': 'matchesGlob toNamespacedPath',
  'path.win32.': `basename dirname extname format isAbsolute join matchesGlob normalize parse relative resolve
    toNamespacedPath`,
  'path/posix.': 'matchesGlob toNamespacedPath',
  'perf_hooks.': `Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver
    PerformanceObserverEntryList PerformanceResourceTiming createHistogram monitorEventLoopDelay`,
  'perf_hooks.performance#': `addEventListener clearMarks clearMeasures dispatchEvent eventLoopUtilization getEntries
    getEntriesByName getEntriesByType mark measure removeEventListener timerify toJSON`,
  'process.': `abort availableMemory chdir cpuUsage dlopen getActiveResourcesInfo getgroups
    initgroups kill loadEnvFile memoryUsage openStdin reallyExit resourceUsage
    setUncaughtExceptionCaptureCallback setegid seteuid setgid setgroups setuid umask`,
  'process.stderr#': `${OF_STREAMS} ${OF_SOCKETS}`,
  'process.stdin#': `${OF_EMITTERS} ${OF_STREAMS} ${OF_SOCKETS} write`,
  'process.stdout#': `${OF_STREAMS} ${OF_SOCKETS}`,
  'querystring.': 'unescapeBuffer',
  'stream.': 'duplexPair',
  'stream.Duplex.': 'fromWeb toWeb',
  'stream.Readable.': 'fromWeb toWeb',
  'stream.Writable.': 'fromWeb toWeb',
  'stream/web.': 'CompressionStream DecompressionStream TextDecoderStream TextEncoderStream',
  'timers.': 'active enroll unenroll',
  'tls.': `SecureContext Server TLSSocket checkServerIdentity convertALPNProtocols createSecureContext
    createSecurePair createServer getCiphers`,
  'tty.': 'ReadStream WriteStream',
  'url.': 'domainToASCII domainToUnicode resolveObject urlToHttpOptions',
  'url.URL.': 'createObjectURL revokeObjectURL',
  'url.Url#': 'parse parseHost resolve resolveObject',
  'util.': `MIMEParams MIMEType aborted debug getSystemErrorMap getSystemErrorName isArray isBoolean
    isBuffer isDate isError isFunction isNull isNullOrUndefined isNumber isObject isPrimitive
    isRegExp isString isSymbol isUndefined log parseArgs parseEnv styleText toUSVString
    transferableAbortController transferableAbortSignal`,
  'worker_threads.': `BroadcastChannel MessageChannel MessagePort Worker getEnvironmentData markAsUntransferable
    moveMessagePortToContext postMessageToThread receiveMessageOnPort setEnvironmentData`,
};

const STREAM = 'stream.Duplex.prototype < stream.Readable.prototype < stream.prototype < events.prototype';

const OTHERS = {
  // Node 22, which the runtime reports as its version, no longer has these.
  'crypto.createCipher': 'missing',
  'crypto.createDecipher': 'missing',
  'process.assert': 'missing',
  // This is undocumented.
  'process.moduleLoadList': 'missing',
  // Later versions of Node have these.
  'worker_threads.markAsUncloneable': 'extra',
  'worker_threads.threadName': 'extra',
  // The package `buffer` needs this.
  'buffer.Buffer.TYPED_ARRAY_SUPPORT': 'extra',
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

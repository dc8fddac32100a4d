# Carillon's configuration: every key, commented out, with its default.
#
# To change one, remove the # before it and give the value:
#   bin/carillon --config conf/carillon.yaml
# Each key is also an option and a variable, and these win over the file:
#   --set node.dataDir=/var/lib/carillon      wins over
#   CARILLON_NODE_DATADIR=/var/lib/carillon   wins over this file
# Durations take ms, s, m, h or d; sizes take KiB, MiB, GiB or TiB, or are bytes.
# Lists are YAML lists, or have commas; an item of a YAML list may have one of its own.
# Paths start at the folder in which the broker is started, or with ~/ at your home.
# To check a file:
#   bin/carillon --config conf/carillon.yaml --check

# This node.
node:
  # Name of this node; without it the name of the host
  #name: node-1
  # Folder of sessions, queues and retained messages; made if it isn't there
  #dataDir: ./data
  # How long a node that stops or is drained lets clients in while load balancers notice that it is not ready; part of node.shutdownTimeout
  #shutdownDelay: 0
  # Longest time from SIGTERM to the end of the process
  #shutdownTimeout: 30s
  # Threads that serve connections; 0: one for each processor
  #eventLoops: 0
  # How sockets of clients are served: auto (epoll, or nio without it), epoll, io_uring or nio
  #io: auto

# Where clients connect, by a name of your choice; with none at all the first two.
listeners:
  #tcp:
    # What it speaks: mqtt, mqtts (TLS), ws (WebSocket), wss (WebSocket, TLS), mqttsn (MQTT-SN by UDP) or mqttsns (MQTT-SN, DTLS)
    #type: mqtt
    # HOST:PORT to listen at; 0.0.0.0 or [::] for all addresses, port 0 for a free one
    #bind: 127.0.0.1:1883
  #websocket:
    #type: ws
    #bind: 127.0.0.1:8083
    # WebSocket paths, for ws and wss; '*' accepts any
    #path: /mqtt
  #tls:
    #type: mqtts
    #bind: 0.0.0.0:8883
    #tls:
      # PEM file of the certificate and its chain; mqtts, wss and mqttsns need it
      #certificate: server.pem
      # PEM file of the certificate's private key; mqtts, wss and mqttsns need it
      #privateKey: server.key
      # Password of the private key, if it is encrypted
      #privateKeyPassword: secret
      # PEM file of the authorities that sign clients' certificates
      #clientCa: clients-ca.pem
      # Client certificates: none, optional or required
      #clientAuth: none
      # PEM file of revocation lists, one of each authority; without it none is revoked
      #clientCrl: clients-crl.pem
      # Versions of TLS that clients may use
      #protocols: TLSv1.2, TLSv1.3
      # Cipher suites that clients may use; without it those known as safe
      #ciphers: TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384
      # Whether devices that ask for short TLS records (RFC 6066, RFC 8449) get them
      #smallRecords: true
  #sensors:
    #type: mqttsn
    #bind: 0.0.0.0:1884
  #balanced:
    #type: mqtt
    #bind: 0.0.0.0:1885
    #proxy:
      # Addresses or networks of load balancers that say by the PROXY protocol who the client is; nobody else can connect then
      #networks: 10.0.0.0/24
      # Where they end TLS: believe them the name (cn) in the client's certificate
      #certificates: false
    #auth:
      # Replaces auth.allowAnonymous at this listener
      #allowAnonymous: false
      # Replaces auth.passwords.file at this listener
      #passwordFile: mqtt-users
      # Replaces auth.certificate.userName at this listener
      #certificateUserName: cn
      # Replaces auth.userNameAsClientId at this listener
      #userNameAsClientId: false
      # Accept the unverified user name of an anonymous client, as Mosquitto does without a password file
      #trustUserName: false
    #acl:
      # Replaces acl.file at this listener
      #file: acl.yaml

# Who may connect.
auth:
  # Who may connect without credentials: true, false, or loopback (this host); false if there is any other way
  #allowAnonymous: loopback
  # Client ids that a user may have: any, user (its name), or user-prefix (its name, also with more behind a character like -)
  #clientId: any
  # Replace each client ID with the user name; anonymous clients are rejected
  #userNameAsClientId: false
  # Reject clients whose ID does not begin with this text
  #clientIdPrefix: plant-
  # Who gets the session that a client id has: same-user, or any who logs in with it; a session without a user is always for any
  #takeover: same-user
  passwords:
    # File of users, lines of USER:HASH, read again when it changes; carillonctl user and mosquitto_passwd write it
    #file: mqtt-users
    # Wrong passwords a minute for a user at one address, also at auth.http, after which none is looked at of who guesses; ten times as many for an address, or a user, in all
    #failuresMax: 10
  certificate:
    # User name by client certificate: cn, dn, san-dns, san-email, san-uri; none if a password is needed too
    #userName: cn
    # Client id that a certificate is for: one of the same; none for any
    #clientId: none
  jwt:
    # Public keys of who makes tokens: URL or file of a key set (JWKS), or a PEM file
    #keys: https://login.example.org/keys
    # PEM file of who signs that URL's certificate; without it those that Java knows
    #keysCa: issuer-ca.pem
    # Time until that URL is read again; a key that is missing is looked for at once
    #keysRefresh: 10m
    # File of the secret for HS256, HS384 and HS512, without its line end
    #secretFile: issuer-secret
    # Signatures that are accepted; all others are refused
    #algorithms: ES256, RS256, HS256
    # Who has to have made the token (iss)
    #issuer: https://login.example.org
    # Whom the token has to be for (aud); one of these is enough
    #audience: mqtt
    # How far the issuer's clock may be from this node's
    #clockSkew: 30s
    # Claim of the user name
    #userClaim: sub
    # Claim of the only client id that a token is for
    #clientIdClaim: client_id
    # Claim of the user's groups; a dot leads into an object
    #groupsClaim: realm_access.roles
    # Claim of the only topics to publish to; a token without it may publish nothing
    #publishClaim: mqtt.publish
    # Claim of the only topics to subscribe to; likewise
    #subscribeClaim: mqtt.subscribe
  http:
    # URL that is asked about clients that no other check knows, by POST with JSON
    #url: https://accounts.example.org/mqtt
    # PEM file of who signs its certificate; without it those that Java knows
    #ca: accounts-ca.pem
    # File of one header line to send along, such as Authorization: Bearer ...
    #headerFile: accounts-header
    # Time for an answer
    #timeout: 3s
    # Most questions at once; further clients wait
    #maxCalls: 64
    # Time for which an answer holds for the same client and password; off for none
    #cache: 1m
    # Most answers that are remembered
    #maxCacheEntries: 10000
    # Without an answer: deny, or next (the client is as one that nobody knows)
    #noAnswer: deny

# What clients may do.
acl:
  # File of access rules, read again when it changes: our own if it ends in .yaml, else Mosquitto's acl_file; what it does not allow is forbidden
  #file: acl.yaml
  # Evaluate files in Mosquitto's format as it does: grant every subscription and filter at delivery
  #mosquittoSemantics: false
  # Accept a client whose will is not permitted and drop the will, instead of rejecting the client
  #dropDeniedWill: false

# The protocol's limits, for each client unless said otherwise.
mqtt:
  # Most connections at once; further ones are refused
  #maxConnections: 100000
  # Most connections from one address; clients behind one router share theirs
  #maxConnectionsPerAddress: off
  # Most connections of one user to this node
  #maxConnectionsPerUser: off
  # IPv6 addresses that begin with as many equal bits count as one for limits by address; 128 for each by itself
  #ipv6PrefixLength: 64
  connectionRate:
    # Most new connections a second from one address; further ones are closed at once
    #perAddress: off
    # How many of these may come at once, as after a failure of a router
    #burst: 100
  flapping:
    # How often one client id may connect within the next; more bans it (carillonctl ban list)
    #connects: off
    # The time in which that is counted
    #within: 1m
    # How long the client id is banned then
    #ban: 5m
  overload:
    # Delay of event loops from which on new clients are refused for a while, and then publishers are not read from
    #loopDelay: 5s
    # The same for how full the heap still is after a collection, in percent
    #heapPercent: 90
  # Longest time from the connection to an accepted CONNECT, TLS included
  #connectTimeout: 10s
  # Largest CONNECT or AUTH, its will included, of a client not yet accepted
  #maxConnectSize: 64KiB
  # Longest keep-alive, and that of clients that ask for none; off for no limit
  #keepAliveMax: off
  # Longest client id, in bytes of UTF-8
  #clientIdMaxBytes: 1024
  # Give an id to clients that connect without one
  #allowEmptyClientId: true
  # Largest packet that clients may send
  #maxPacketSize: 1MiB
  # Longest topic or topic filter, in bytes of UTF-8; 65535 is what MQTT allows
  #maxTopicBytes: 4096
  # Most levels of a topic or topic filter
  #maxTopicLevels: 128
  # Reject messages whose topic has a control character or a Unicode noncharacter, as Mosquitto does
  #rejectControlCharacters: false
  # Most user properties of a packet
  #maxUserProperties: 64
  # Refuse payloads that are said to be UTF-8 and aren't
  #validatePayloadFormat: false
  # Most unacknowledged QoS 1 and 2 messages from one client
  #receiveMax: 256
  # Most unacknowledged QoS 1 and 2 messages to one client
  #maxInflight: 64
  # The same for a transient session while its client acknowledges promptly, up to 5 per second of keep-alive; where only mqtt.maxInflight is set, that number
  #maxInflightFast: 1024
  # Most topic aliases that one client may use
  #topicAliasMax: 32
  # Most topic aliases towards one client that allows them
  #outboundTopicAliasMax: 32
  # Longest wait for a message to be stored; then it is not acknowledged
  #publishTimeout: 30s
  publishRate:
    # Most messages a second from one client; it is read from more slowly beyond
    #messages: off
    # The same in bytes of topic and payload
    #bytes: off
  # Highest QoS of messages and subscriptions: 0, 1 or 2
  #maxQos: 2
  # Accept topic filters with + or #
  #wildcardSubscriptions: true
  # Accept shared subscriptions, $share/GROUP/FILTER
  #sharedSubscriptions: true
  # Treat $queue/FILTER as the shared subscription $share/$queue/FILTER, as EMQX does
  #queuePrefix: false
  # Accept subscription identifiers
  #subscriptionIdentifiers: true
  # Longest life of a session whose client is away; never for no limit
  #sessionExpiryMax: 7d
  # Most subscriptions of one client
  #maxSubscriptionsPerClient: 10000
  sessions:
    # Most bytes of durable sessions, about: ids, wills and filters; then new ones are refused; by default at most half of the heap
    #maxBytes: 8GiB
    # The same for the sessions of one user
    #maxBytesPerUser: off
  outbound:
    # Most bytes waiting for one slow client; beyond it QoS 0 messages are dropped; by default less on a small machine
    #maxBytes: 1MiB
    # Longest time that as many bytes may wait; then the client is disconnected
    #slowReaderTimeout: 30s
  queue:
    # Most messages that wait for one client; they wait on disk
    #maxMessages: 100000
    # Most bytes that wait for one client
    #maxBytes: 64MiB
    # What a full queue loses: reject-new (the new message) or drop-oldest
    #policy: reject-new
    # Queue QoS 0 messages too for clients that are not connected
    #qos0WhileOffline: false
  retained:
    # Keep retained messages; if not, clients are told and retaining is refused
    #enabled: true
    # Most retained messages; further topics are refused, kept ones may change
    #maxMessages: 1000000
    # Most bytes of retained messages, on disk
    #maxBytes: 1GiB

# Clients of listeners of type mqttsn and mqttsns; what holds for others does for them, too.
mqttsn:
  # What this gateway is called; another number for each one that clients can find
  #gatewayId: 1
  # Largest packet, in one datagram; a message with its topic has to fit into it
  #maxMessageSize: 1200
  # Time until a packet that a client has not answered is sent again
  #retryTime: 10s
  # How often it is sent again until the client counts as lost
  #retries: 4
  # Topic ids of one client; beyond, the one that was not used for longest goes
  #maxTopicsPerClient: 256
  # QoS 0 messages that wait for a client that sleeps or is slow; the oldest go
  #heldBytes: 16KiB
  # Most datagrams a second from one address; further ones are dropped
  #datagramRate: off
  # Topics with ids that all clients know without asking, ID=TOPIC
  #predefinedTopics: 1=home/temp, 2=home/door
  # Users that client ids stand for, CLIENTID=USER: MQTT-SN has no passwords
  #users: meter-1=meters, meter-2=meters
  # User as whom messages of QoS -1 are published, which come from anybody; without one they are dropped
  #openPublisher: sensors
  advertise:
    # Broadcast address at which clients are told of this gateway
    #address: 192.168.1.255:1884
    # Time between two of these
    #interval: 15m

# Sessions, queues and retained messages on disk.
storage:
  # When writes reach the disk: always (before each acknowledgement), an interval such as 100ms, or os
  #fsync: always
  # Memory for blocks read from disk, outside the Java heap; by default less on a small machine
  #blockCache: 64MiB
  # Memory for writes not yet in a table file, outside the Java heap; by default less on a small machine
  #writeBuffers: 64MiB
  # With less free disk than this, what must be stored is refused
  #diskFreeMin: 256MiB
  # Folder of backups, best on the same disk: they share files then; without it backups in node.dataDir
  #backupDir: /var/backups/carillon
  # Start although the log is damaged, without what follows the damage; for one start
  #salvage: false

# Many nodes that are one broker.
cluster:
  # Be one broker with other nodes; needs node.name
  #enabled: false
  # Name of the cluster; nodes of another one are refused
  #name: carillon
  # Nodes that the cluster has; more than half of them have to be in reach
  #size: 3
  # Parts of all durable state; fixed once the data folder is made
  #shards: 16
  # Copies of durable state: 3 survive the loss of one node, 5 of two, 1 and 2 of none
  #replicas: 3
  # Names of all nodes that found the cluster; without it whoever comes first
  #founders: node-1, node-2, node-3
  # What fails together with this node; copies are kept in different zones
  #zone: eu-central-1a
  # Most bytes a second that this node sends to fill new copies of shards
  #fillBytesPerSecond: 32MiB
  # How often the copies of a shard are compared
  #compareEvery: 1h
  # Longest time that a stopping node hands its shards on; part of node.shutdownTimeout
  #drainTimeout: 20s
  # How long a node may be unresponsive; election, link and lease timeouts scale with it
  #failureTimeout: 5s
  # How long clients stay connected once less than the majority is in reach
  #minorityGrace: 3s
  # HOST:PORT at which nodes find each other; plain text, so a network of their own
  #bind: 127.0.0.1:5701
  # Where other nodes reach cluster.bind, if not there
  #publicAddress: 10.0.0.1:5701
  # HOST:PORT for messages between nodes; port 0 for a free one
  #peerBind: 127.0.0.1:7701
  # Where other nodes reach cluster.peerBind, if not there
  #peerPublicAddress: 10.0.0.1:7701
  # How nodes find each other: seeds, dns or kubernetes
  #discovery: seeds
  # cluster.bind of nodes to ask, this one's may be among them; for seeds
  #seeds: 10.0.0.1:5701, 10.0.0.2:5701, 10.0.0.3:5701
  dns:
    # Name that resolves to the addresses of all nodes, ready or not; for dns
    #name: carillon-nodes.example.org
    # Port of cluster.bind at all of them; without it that of this node
    #port: 5701
  kubernetes:
    # Namespace of the service; for kubernetes
    #namespace: default
    # Headless service whose endpoints are the nodes; for kubernetes
    #service: carillon-nodes
    # Port of cluster.bind at all of them; without it that of this node
    #port: 5701
    # The Kubernetes API
    #url: https://kubernetes.default.svc
  tls:
    # PEM file of this node's certificate and its chain, for cluster.peerBind
    #certificate: node.pem
    # PEM file of the certificate's private key
    #privateKey: node.key
    # Password of the private key, if it is encrypted
    #privateKeyPassword: secret
    # PEM file of the authority that signs certificates of nodes, and of nothing else
    #authority: nodes-ca.pem

# Other brokers, by a name.
bridges:
  #plant:
    # HOST:PORT of the other broker; several are tried in turn
    #remotes: broker-1.example.org:1883, broker-2.example.org:1883
    # What passes: PATTERN [out|in|both [QOS [LOCAL-PREFIX REMOTE-PREFIX]]], as in Mosquitto
    #topics: sensors/# out 1 "" plant-7/, commands/# in 1
    # Version of MQTT: 5 or 3.1.1, which passes on no properties
    #protocol: '5'
    # Client id at the other broker, like no other there; without it CLUSTER-NAME or NODE-NAME
    #clientId: carillon-plant
    # User name for it there
    #userName: plant-7
    # File with the password or token for it there, read at each connection
    #passwordFile: plant-password
    # Whether both brokers forget what it should get while they are apart
    #cleanStart: false
    # A connection that is silent for so long is taken for broken soon after
    #keepAlive: 1m
    # Most unacknowledged QoS 1 and 2 messages each way
    #maxInflight: 500
    #queue:
      # Most messages that wait for the other broker, on disk; then mqtt.queue.policy holds
      #maxMessages: 1000000
      # Most bytes that wait for the other broker
      #maxBytes: 1GiB
    # Longest time until it tries to connect again; the first is a second
    #maxRetryDelay: 1m
    # Topic here with 1 while it is connected, else 0; without it the one that Mosquitto has
    #stateTopic: $SYS/broker/connection/plant/state
    # The same for a topic at the other broker; without it there is none
    #remoteStateTopic: bridges/plant-7
    #tls:
      # Whether it connects by TLS; false if absent
      #enabled: true
      # PEM file of who signs that broker's certificate; without it those that Java knows
      #ca: remote-ca.pem
      # PEM file of the certificate by which this broker proves itself, with its chain
      #certificate: bridge.pem
      # PEM file of that certificate's private key
      #privateKey: bridge.key
      # Password of the private key, if it is encrypted
      #privateKeyPassword: secret
      # Whether that broker's certificate has to be for its configured address
      #verifyHost: true

# Where messages are passed on to, by a name. Each has one of postgres, kafka and http.
sinks:
  #history:
    # Topic filters of the messages that it passes on
    #topics: sensors/#
    # Whether a new filter begins with the messages that are retained
    #retained: false
    # Queues that share its topics and are passed on side by side; fixed at its first start
    #parallel: 1
    # At a full queue: slow (publishers are held back) or drop (the sink misses messages)
    #whenFull: slow
    #queue:
      # Most messages that wait in each queue, on disk
      #maxMessages: 10000000
      # Most bytes that wait in each queue
      #maxBytes: 1GiB
    #batch:
      # Most messages in one transaction or array
      #maxMessages: 5000
      # From so many bytes on it takes no more
      #maxBytes: 1MiB
      # How long a message waits for others to go with
      #maxAge: 20ms
    # Topic to which rejected messages are also published
    #deadLetters: sinks/history/refused
    #deadLetterQueue:
      # Most rejected messages kept for each queue; then whenFull applies. 0 keeps none
      #maxMessages: 1000000
      # Size at which a dead-letter queue is full
      #maxBytes: 256MiB
    # Longest wait for an answer of the target
    #timeout: 30s
    # Longest time until it tries again; the first is a second
    #maxRetryDelay: 30s
    # User name at the target
    #user: carillon
    # Its password or token; better given by the environment
    #password: secret
    # File with it instead, read at each connection
    #passwordFile: history-password
    #tls:
      # Whether it connects by TLS; false if absent
      #enabled: true
      # PEM file of who signs the target's certificate; without it those that Java knows
      #ca: remote-ca.pem
      # PEM file of the certificate by which this broker proves itself, with its chain
      #certificate: sink.pem
      # PEM file of that certificate's private key
      #privateKey: sink.key
      # Password of the private key, if it is encrypted
      #privateKeyPassword: secret
      # Whether the target's certificate has to be for its configured address
      #verifyHost: true
    #postgres:
      # The database; options of PostgreSQL's JDBC driver may follow a ?
      #url: postgresql://carillon@localhost:5432/iot
      # The table; without columns it is made if it isn't there
      #table: mqtt_messages
      # Templates by the columns of a table of yours
      #columns: time=${time}, device=${client}, celsius=${payload.temperature}
      # Upsert: a message replaces the row with the same values in these columns
      #keyColumns: device
      # Time zone of times without an offset, in messages and in timestamp columns
      #timeZone: Europe/Berlin
      # Whether a number or time with more precision than its column is rounded instead of rejected
      #round: false
  #stream:
    #topics: sensors/#
    #kafka:
      # HOST:PORT of some of Kafka's brokers
      #servers: kafka-1:9092, kafka-2:9092
      # Template of a record's topic
      #topic: mqtt
      # Template of its key, which chooses the partition
      #key: '${topic}'
      # Template of its value
      #value: '${payload}'
      # Whether clearing a retained message writes a tombstone (a null value)
      #tombstones: true
      # Templates of its headers, by name
      #headers: client=${client}
      # Compression: none, lz4, zstd, gzip or snappy
      #compression: none
      # Log-in with user and password: none, plain, scram-sha-256, scram-sha-512 or oauthbearer
      #sasl: none
      # For oauthbearer: gives tokens for user and password as client id and secret
      #tokenUrl: https://login.example.org/token
      # Compacted topic that says how far each queue was passed on; made if it isn't there
      #positionsTopic: carillon-positions
      # Settings of Kafka's producer, by name
      #properties: max.request.size=16777216
  #service:
    #topics: sensors/#
    #http:
      # Where messages are posted; path and query may have fields
      #url: https://example.org/mqtt
      # Whether a request has a JSON array of messages instead of one
      #array: false
      # Template of the body, or of each element; without it the payload, or all fields
      #body: '{"celsius": ${payload.temperature}}'
      # Templates of more headers, by name
      #headers: X-Device=${client}
      # Carries a password that has no user: this one as a bearer token, any other as it is
      #tokenHeader: Authorization

# The admin API, for carillonctl and others.
admin:
  # Serve the admin API, over gRPC
  #enabled: true
  # HOST:PORT of the admin API; port 0 for a free one
  #bind: 127.0.0.1:9883
  # File of who may call: lines of NAME, read, operate or admin, and SHA-256 of the token
  #tokens: admin-tokens
  # Roles of users of auth.passwords.file, who then log in with their passwords
  #users: ana=admin, ben=read
  # Reverse proxies whose X-Forwarded-For header gives the client address for the audit log and rate limits
  #trustedProxies: 10.0.0.0/24
  # Let other hosts call without TLS; for where something else encrypts
  #allowPlaintext: false
  http:
    # Serve the console, and the admin API as JSON
    #enabled: true
    # HOST:PORT of both; if it is not set and the default port is taken, a free one
    #bind: 127.0.0.1:8480
    # Most requests a second from one address
    #requestRate: 2000
  tls:
    # PEM file of the admin API's certificate and its chain
    #certificate: server.pem
    # PEM file of the certificate's private key
    #privateKey: server.key
    # Password of the private key, if it is encrypted
    #privateKeyPassword: secret
    # PEM file of the authorities that sign callers' certificates
    #clientCa: clients-ca.pem
    # Roles of callers' certificates by the common name of their subject
    #clients: grafana=read, ops=admin

# Metrics for Prometheus and health checks.
http:
  # Serve metrics and health over HTTP
  #enabled: true
  # Address of /metrics, /health/live and /health/ready; it has no log-in
  #bind: 127.0.0.1:9464

# The broker's own topics, $SYS.
sys:
  # Time between updates of the topics under $SYS; off for none
  #interval: 10s

# The log on standard output.
log:
  # Form of a line: text or json
  #format: text
  # Least important lines to write: error, warn, info, debug or trace
  #level: info

/**
 * The WebSocket protocol of `/preflight`, which tests a laptop's network without a class. The page sends a number and
 * the server echoes it. Replies are larger than one packet, as game messages often are, because some networks deliver
 * small packets and drop large ones.
 */

export const PREFLIGHT_PATH = '/preflight/line'
/** The server closes a preflight connection after this time. A test takes at most a minute. */
export const PREFLIGHT_MS_MAX = 70_000
export const PROBE_REQUEST_BYTES = 4
export const PROBE_REPLY_BYTES = 2_000
/** WebSocket close code for too many open preflight connections. */
export const CLOSE_CODE_BUSY = 4_013

/** Encodes a request with number `n`. */
export function encodeProbe(n: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(PROBE_REQUEST_BYTES)
  new DataView(bytes.buffer).setUint32(0, n)
  return bytes
}

/** Returns the request number that a reply echoes. */
export function decodeProbeNumber(reply: ArrayBuffer): number {
  return new DataView(reply).getUint32(0)
}

/**
 * The seat reservation that `/preflight` receives when it joins like a student, in the format of the Colyseus SDK. The
 * room id cannot collide with a class code, because codes contain neither I nor L.
 */
export const PREFLIGHT_RESERVATION = {
  name: 'trial',
  processId: 'preflight',
  roomId: 'TRIAL2',
  sessionId: 'preflight',
} as const

/** What a server of a cluster adds to its answer to `/api/ping`. */
export interface ClusterStatus {
  /** The name of the server that answers. */
  readonly server: string
  /** The names of all running servers. */
  readonly servers: readonly string[]
  /** The number of current problems with Redis or other servers. The server's log describes them. */
  readonly problems: number
}

/** The status of a request that a proxy or a tunnel has sent to the wrong server or port (RFC 9110, 15.5.20). */
export const STATUS_MISDIRECTED = 421

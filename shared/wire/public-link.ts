// The public link, by which the students of one class reach a laptop through an HTTPS tunnel. See
// docs/operators/public-link.md.

/** The link closes this long after it was opened, unless the lesson ends first. */
export const PUBLIC_LINK_HOURS = 4

/** The start of the fragment in which the address that the terminal prints carries the link's secret. */
export const LINK_SECRET_FRAGMENT = '#public-link='

/** The name of a `meta` element that only pages from the public link have. */
export const PUBLIC_LINK_META = 'public-link'

/** The first step that failed when the server requested its own start page, and then a WebSocket, through the link. */
export type LinkFailure =
  | {
      code:
        | 'dns'
        | 'connection'
        | 'certificate'
        | 'wrong-port'
        | 'rewritten-host'
        | 'rate-limited'
        | 'forbidden'
        | 'websocket'
    }
  /** Something other than Netsplit answered, with this HTTP status. */
  | { code: 'page'; status: number }

/** The public link while a class has it. */
export interface OpenLink {
  /** Unix ms. */
  closesAtMs: number
  /** Whether a check has passed since the link was opened. Until then, no page shows its address to students. */
  isVerified: boolean
  /** Null if the latest check passed, or none has finished. */
  failure: LinkFailure | null
  /** Whether a limit that all visitors share has refused somebody within the last minute. */
  isFlooded: boolean
}

/** The response to every request for `/api/classes/CODE/public-link`. */
export interface PublicLinkStatus {
  /** The loopback port to which a tunnel must lead, now or after a restart with `--public-url`. */
  port: number
  /** The command that starts this server again, to which `--public-url` can be appended. */
  serveCommand: string
  /** Null if the server was started without `--public-url`. */
  link: {
    /** An origin, such as `https://example.org`. */
    url: string
    /** Whether the operator has declared that the hostname will not pass to anybody else. */
    isPermanent: boolean
    /** Null unless this class has the link. */
    open: OpenLink | null
    /** Whether another class has it. */
    isTaken: boolean
  } | null
}

import { hash } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import helmet from 'helmet'
import { HOSTNAME_PATTERN } from './same-origin.ts'

/** What a page may do that other responses may not. */
interface PagePolicy {
  /** Whether pages of the same origin may show it in a frame. */
  mayBeFramed?: boolean
  /** The only inline scripts that may run. */
  inlineScripts?: readonly string[]
}

/** Names the server's own WebSockets, which older versions of Safari do not treat as 'self'. */
const connectSources = ({ headers: { host = '' } }: IncomingMessage): string =>
  HOSTNAME_PATTERN.test(host) ? `'self' ws://${host} wss://${host}` : "'self'"

/**
 * Returns middleware that sets the security headers. None requires HTTPS, because a classroom may reach a laptop over
 * plain HTTP.
 */
export function securityHeaders({ mayBeFramed = false, inlineScripts = [] }: PagePolicy = {}): ReturnType<
  typeof helmet
> {
  const scriptHashes = inlineScripts.map(script => `'sha256-${hash('sha256', script, 'base64')}'`)
  const setHelmetHeaders = helmet({
    contentSecurityPolicy: {
      // The defaults allow inline styles and other sites' fonts, and upgrade every request to HTTPS.
      useDefaults: false,
      directives: {
        defaultSrc: ["'self'"],
        scriptSrc: ["'self'", ...scriptHashes],
        imgSrc: ["'self'", 'data:', 'blob:'],
        connectSrc: [connectSources],
        objectSrc: ["'none'"],
        baseUri: ["'none'"],
        frameAncestors: [mayBeFramed ? "'self'" : "'none'"],
        formAction: ["'self'"],
      },
    },
    xFrameOptions: { action: mayBeFramed ? 'sameorigin' : 'deny' },
    strictTransportSecurity: false,
    // Over plain HTTP, Chrome ignores these two and reports that in the console.
    crossOriginOpenerPolicy: false,
    originAgentCluster: false,
    // These would lengthen every response, and only concern DNS prefetching, Flash and unsupported browsers.
    xDnsPrefetchControl: false,
    xDownloadOptions: false,
    xPermittedCrossDomainPolicies: false,
    xXssProtection: false,
  })
  return (request, response, next) => {
    // Helmet has no option for this header.
    response.setHeader('Permissions-Policy', 'camera=(), microphone=(), geolocation=()')
    setHelmetHeaders(request, response, next)
  }
}

import { texts } from '#text/common'
import { pathTo } from '../../link/page/paths.ts'

/**
 * Shown instead of the class page when the school's network blocks the connection to the server. Includes a message
 * that the user can forward to a network administrator.
 */
export function BlockedNotice({ audience }: { audience: 'student' | 'instructor' }) {
  const { title, why, ask, request, waits, test } = texts.blocked
  return (
    <section class="blocked" role="status">
      <h1>{title}</h1>
      <p>{why}</p>
      <p>{ask[audience]}</p>
      <blockquote>{request({ hostname: location.host })}</blockquote>
      <p>{waits}</p>
      <p>
        <a class="link" href={pathTo('/preflight')} target="_blank" rel="noopener">
          {test}
        </a>
      </p>
    </section>
  )
}

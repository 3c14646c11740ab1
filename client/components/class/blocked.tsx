import { texts } from '#text/common'
import { pathTo } from '../../navigation/paths.ts'
import { NewTabLink } from '../controls.tsx'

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
        <NewTabLink class="link" href={pathTo('/preflight')}>
          {test}
        </NewTabLink>
      </p>
    </section>
  )
}

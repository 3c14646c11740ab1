import { useState } from 'preact/hooks'
import { heldClasses } from '../../link/storage/held-classes.ts'
import { texts } from '../../texts/common.ts'
import { Notice } from '../slips.tsx'
import { keepsNothing } from '../../link/storage/attempt.ts'

/**
 * The ways back to the classes whose keys this browser holds, and a warning if it can hold no more. `page`: the
 * cockpit's address, '' on its own page.
 */
export function HeldList({ page = '' }: { page?: string }) {
  const held = heldClasses()
  return (
    <>
      <KeyNotKept />
      {held.length > 0 && (
        <section class="held">
          <h3>
            {texts.heldHere} ({held.length})
          </h3>
          <ul>
            {held.map(({ code, title }) => (
              <li key={code}>
                <a href={`${page}#${code}`}>{title}</a> {title !== code && <span class="mono quiet">{code}</span>}
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  )
}

/** Warns an instructor whose browser keeps nothing; else shows nothing. */
export function KeyNotKept() {
  const [isSo] = useState(keepsNothing)
  return isSo ? <Notice kind="error">{texts.keyNotKept}</Notice> : null
}

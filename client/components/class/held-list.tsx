import type { ComponentType } from 'preact'
import { useState } from 'preact/hooks'
import { heldClasses } from '../../link/storage/held-classes.ts'
import type { HeldClass } from '../../link/storage/held-classes.ts'
import { texts } from '../../texts/common.ts'
import { Notice } from '../slips.tsx'
import { keepsNothing } from '../../link/storage/attempt.ts'

/**
 * Lists the classes whose instructor keys this browser has saved, and warns if storage is unavailable. `page` is the
 * URL of the instructor view, or '' on that page itself. `ExtraLink` is rendered beside each class.
 */
export function HeldList({ page = '', Beside }: { page?: string; Beside?: ComponentType<HeldClass> }) {
  const held = heldClasses()
  return (
    <>
      <StorageWarning />
      {held.length > 0 && (
        <section class="held">
          <h3>
            {texts.heldHere} ({held.length})
          </h3>
          <ul>
            {held.map(({ code, secret, title }) => (
              <li key={code}>
                <a href={`${page}#${code}`}>{title}</a> {title !== code && <span class="mono quiet">{code}</span>}{' '}
                {Beside && <Beside code={code} secret={secret} title={title} />}
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  )
}

/** Warns the instructor if the browser cannot store the class's key. */
export function StorageWarning() {
  const [isSo] = useState(keepsNothing)
  return isSo ? <Notice kind="error">{texts.storageUnavailable}</Notice> : null
}

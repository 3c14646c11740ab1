import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { loadSavedClasses } from '../../storage/saved-classes.ts'
import type { SavedClass } from '../../storage/saved-classes.ts'
import { texts } from '#text/common'
import { Notice } from '../notice.tsx'
import { isStorageUnavailable } from '../../storage/safe-storage.ts'

/**
 * Lists the classes whose instructor keys this browser has saved, and warns if storage is unavailable. `page` is the
 * URL of the instructor view, or '' on that page itself. `renderExtra` adds controls beside each class.
 */
export function SavedClassList({
  page = '',
  renderExtra,
}: {
  page?: string
  renderExtra?: (saved: SavedClass) => ComponentChildren
}) {
  const classes = loadSavedClasses()
  return (
    <>
      <StorageWarning />
      {classes.length > 0 && (
        <section class="saved-classes">
          <h3>
            {texts.savedClasses} ({classes.length})
          </h3>
          <ul>
            {classes.map(({ code, secret, title }) => (
              <li key={code}>
                <a href={`${page}#${code}`}>{title}</a> {title !== code && <span class="mono quiet">{code}</span>}{' '}
                {renderExtra?.({ code, secret, title })}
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
  const [isUnavailable] = useState(isStorageUnavailable)
  return isUnavailable ? <Notice kind="error">{texts.storageUnavailable}</Notice> : null
}

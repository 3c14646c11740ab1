import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { Button } from '../../components/controls.tsx'
import { SavedClassList } from '../../components/class/saved-class-list.tsx'
import { createClass, OpenClassKeyError } from '../../link/api/classes.ts'
import { saveClass } from '../../link/storage/saved-classes.ts'
import { texts } from '#text/join'
import { pathTo } from '../../link/page/paths.ts'

/**
 * Opens a new class and navigates to its instructor view. Also lists the classes opened earlier in this browser. The
 * secret goes in the URL fragment, so it does not appear in the page request or in access logs.
 */
export function OpenClassForm() {
  const [title, setTitle] = useState('')
  const [error, setError] = useState<string | null>(null)
  const [busy, setBusy] = useState(false)
  const titleField = useRef<HTMLInputElement>(null)
  // Browsers honour `autofocus` only once per page, and the class code has had it.
  useLayoutEffect(() => titleField.current?.focus(), [])
  const submit = (event: Event): void => {
    event.preventDefault()
    if (busy) return
    if (title.trim() === '') return setError(texts.teachNeedsTitle)
    if (title.trim().length > TITLE_LENGTH_MAX) return setError(texts.teachShorten({ max: TITLE_LENGTH_MAX }))
    setBusy(true)
    setError(null)
    createClass(title.trim()).then(
      ({ code, secret }) => {
        const isSaved = saveClass({ code, secret, title: title.trim() })
        // A URL stays in the browser's history, so it carries the key only if there is no other way.
        location.assign(pathTo(`/instructor#${code}${isSaved ? '' : `.${secret}`}`))
      },
      (reason: unknown) => {
        setBusy(false)
        // The instructor page asks for the key, which keeps this page small.
        if (reason instanceof OpenClassKeyError)
          return location.assign(pathTo(`/instructor?open=${encodeURIComponent(title.trim())}`))
        setError(reason instanceof Error ? reason.message : String(reason))
      },
    )
  }
  return (
    <>
      <SavedClassList page={pathTo('/instructor')} />
      <form class="join-form" onSubmit={submit} noValidate>
        <label class="join-label" for="teach-title">
          {texts.teachTitle}
        </label>
        <input
          class="join-title"
          id="teach-title"
          value={title}
          placeholder={texts.teachHint}
          ref={titleField}
          autocomplete="off"
          onInput={event => {
            setTitle(event.currentTarget.value)
            setError(null)
          }}
        />
        <p class="join-error" role="alert">
          {error}
        </p>
        <Button kind="primary" type="submit" iconAfter="right">
          {busy ? texts.teachOpening : texts.teachOpen}
        </Button>
      </form>
    </>
  )
}

import { useState } from 'preact/hooks'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { Button } from '../../components/controls.tsx'
import { HeldList } from '../../components/class/held-list.tsx'
import { openClass } from '../../link/api/classes.ts'
import { holdClass } from '../../link/storage/held-classes.ts'
import { texts } from '../../texts/join.ts'
import { pathTo } from '../../link/page/paths.ts'

/**
 * Opens a class and goes to its cockpit, or back to one that this browser opened before. The secret travels in the
 * fragment, which no server and no log ever sees.
 */
export function TeachForm() {
  const [title, setTitle] = useState('')
  const [error, setError] = useState<string | null>(null)
  const [busy, setBusy] = useState(false)
  const submit = (event: Event): void => {
    event.preventDefault()
    if (busy) return
    if (title.trim() === '') return setError(texts.teachNeedsTitle)
    setBusy(true)
    setError(null)
    openClass(title.trim()).then(
      ({ code, secret }) => {
        // The cockpit keeps the key by itself, but does not know the name yet.
        holdClass({ code, secret, title: title.trim() })
        location.assign(pathTo(`/host#${code}.${secret}`))
      },
      (reason: unknown) => {
        setBusy(false)
        setError(reason instanceof Error ? reason.message : String(reason))
      },
    )
  }
  return (
    <>
      <HeldList page={pathTo('/host')} />
      <form class="join-form" onSubmit={submit} noValidate>
        <label class="join-label" for="teach-title">
          {texts.teachTitle}
        </label>
        <input
          class="join-title"
          id="teach-title"
          value={title}
          maxLength={TITLE_LENGTH_MAX}
          placeholder={texts.teachHint}
          autoFocus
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

import { useState } from 'preact/hooks'
import { Button, FogPanel, Notice, TopBar } from '../../../components/index.ts'
import { HeldList } from '../../../components/class/held-list.tsx'
import { MarksLink } from '../../../components/class/marks-link.tsx'
import { openClass } from '../../../link/room/connection.ts'
import { holdClass } from '../../../link/storage/held-classes.ts'
import { readHash } from '../../../link/room/host-link.ts'
import { texts } from '../../../texts/host.ts'
import { texts as privacy } from '../../../texts/privacy.ts'
import { texts as sessionTexts } from '../../../texts/session.ts'
import { linkedSession } from '../session/from-link.ts'
import { deleted } from './end.tsx'
import { loaded } from '../faults/plans.ts'
import { pathTo } from '../../../link/page/paths.ts'

const titleLengthMax = 60

/** Start page: opens a new class or returns to an existing one. */
export function OpenClass() {
  const [title, setTitle] = useState<string>(texts.open.defaultName)
  const [busy, setBusy] = useState(false)
  const [failure, setFailure] = useState<string | null>(null)
  const submit = async (): Promise<void> => {
    if (busy) return
    setBusy(true)
    setFailure(null)
    try {
      const opened = await openClass(title.trim() === '' ? texts.open.defaultName : title.trim())
      const isStored = holdClass({ ...opened, title: title.trim() === '' ? texts.open.defaultName : title.trim() })
      location.hash = isStored ? opened.code : `${opened.code}.${opened.secret}`
    } catch (error) {
      setFailure(error instanceof Error ? error.message : String(error))
    }
    setBusy(false)
  }
  return (
    <div class="host-open">
      <TopBar />
      <FogPanel>
        <main class="host-card">
          <h1>{texts.open.title}</h1>
          <p class="quiet">{texts.open.description}</p>
          <form
            onSubmit={event => {
              event.preventDefault()
              void submit()
            }}
          >
            <label>
              <span>{texts.open.field}</span>
              <input
                class="field"
                value={title}
                maxLength={titleLengthMax}
                onInput={event => setTitle(event.currentTarget.value)}
              />
            </label>
            <Button kind="primary" type="submit" iconAfter="right">
              {texts.open.button}
            </Button>
          </form>
          <Carried />
          {linkedSession.value !== null && <Notice kind="info">{sessionTexts.choose.comesAlong}</Notice>}
          {failure !== null && <Notice kind="error">{failure}</Notice>}
          {deleted.value !== null && <Notice kind="info">{privacy.classes.gone(deleted.value)}</Notice>}
          <HeldList Beside={MarksLink} />
          <p>
            <a href={pathTo('/privacy')}>{privacy.retention.more}</a>
          </p>
        </main>
      </FogPanel>
    </div>
  )
}

/** Announces a fault plan from the URL that will be used once a class is opened. */
function Carried() {
  const one = loaded.value
  return one === null ? null : (
    <Notice kind={one.plan === null ? 'error' : 'info'}>
      {one.plan === null ? one.error : texts.plans.comesAlong(one.plan.title)}
    </Notice>
  )
}

/** Asks for the instructor link of a class whose secret this browser does not have. */
export function NoSecret({ code }: { code: string }) {
  const [given, setGiven] = useState('')
  const [wrong, setWrong] = useState(false)
  const [classWord, shown] = texts.noSecret.classOf(code)
  const submit = (): void => {
    const read = readHash(given.slice(given.lastIndexOf('#') + 1).trim())
    if (read === null || read.secret === null) {
      setWrong(true)
      return
    }
    location.hash = `${read.code}.${read.secret}`
  }
  return (
    <div class="host-open">
      <TopBar />
      <FogPanel>
        <main class="host-card">
          <h1>{texts.noSecret.title}</h1>
          <p>
            {classWord} <b class="mono">{shown}</b>. {texts.noSecret.description}
          </p>
          <form
            onSubmit={event => {
              event.preventDefault()
              submit()
            }}
          >
            <label>
              <span>{texts.noSecret.field}</span>
              <input
                class="field mono"
                type="password"
                autocomplete="off"
                value={given}
                onInput={event => {
                  setGiven(event.currentTarget.value)
                  setWrong(false)
                }}
              />
            </label>
            <Button kind="primary" type="submit">
              {texts.noSecret.button}
            </Button>
          </form>
          {wrong && <Notice kind="error">{texts.noSecret.wrong}</Notice>}
          <p>
            <a href={pathTo('/host')}>{texts.noSecret.another}</a>
          </p>
        </main>
      </FogPanel>
    </div>
  )
}

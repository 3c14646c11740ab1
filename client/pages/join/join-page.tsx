import { useEffect, useRef, useState } from 'preact/hooks'
import { cleanName, suggestName } from '#shared/classroom/names.ts'
import { CODE_LENGTH } from '#shared/classroom/limits.ts'
import type { ClassSummary } from '#shared/wire/messages.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { CodeBoxes } from '../../components/class/code-boxes.tsx'
import { Button } from '../../components/controls.tsx'
import { Icon } from '../../components/icon.tsx'
import { glance } from '../../link/api/classes.ts'
import { saveSeat, loadSeat, wayToPlay } from '../../link/storage/seats.ts'
import { LANGUAGES, chooseLanguage, language } from '../../texts/language.ts'
import type { Language } from '../../texts/language.ts'
import { texts as common } from '../../texts/common.ts'
import { texts } from '../../texts/join.ts'
import { Art } from './art.tsx'
import { TeachForm } from './teach-form.tsx'
import { translateServerText } from '../../texts/said.ts'
import type { DroppedChars } from '#shared/classroom/class-code.ts'
import { pathTo } from '../../link/page/paths.ts'
import { showAddress } from '../../link/page/history-entry.ts'
import { setTabItem } from '../../link/storage/tab.ts'

/** State of the lookup of the typed class code. */
type Looked =
  | { state: 'nothing' | 'looking' | 'none' }
  | { state: 'silent'; why: string }
  | { state: 'found'; found: ClassSummary }

const lookAgainMs = 3_000
const aName = (): string => suggestName(Math.floor(Math.random() * 1_000_000), language)

/** Looks up a class code once it is complete, and retries until the server responds. */
function useLook(code: string): Looked {
  const [looked, setLooked] = useState<Looked>({ state: 'nothing' })
  useEffect(() => {
    if (code.length < CODE_LENGTH) return setLooked({ state: 'nothing' })
    let gone = false
    let timer: ReturnType<typeof setTimeout> | undefined
    const look = (): void => {
      glance(code).then(
        found => {
          if (!gone) setLooked(found === null ? { state: 'none' } : { state: 'found', found })
        },
        (error: Error) => {
          if (gone) return
          setLooked({ state: 'silent', why: error.message })
          timer = setTimeout(look, lookAgainMs)
        },
      )
    }
    setLooked({ state: 'looking' })
    look()
    return () => {
      gone = true
      clearTimeout(timer)
    }
  }, [code])
  return looked
}

function LookedLine({ looked, lost }: { looked: Looked; lost: DroppedChars | null }) {
  const open = looked.state === 'found' && looked.found.phase !== 'closed'
  const held = looked.state === 'found' ? loadSeat(looked.found.code) : null
  return (
    <p class="join-found" id="join-found" role="status">
      {open && (
        <>
          <Icon name="check" />
          <span>
            <b>{looked.found.title}</b> <span>{texts.found(looked.found.connectedCount)}</span>
          </span>
        </>
      )}
      {looked.state === 'found' && !open && (
        <>
          <Icon name="cross" />
          <span>
            {texts.classOver}{' '}
            {held !== null && held.token !== null && (
              <a href={wayToPlay(looked.found.code, held.name, true)}>{texts.ownRounds}</a>
            )}
          </span>
        </>
      )}
      {looked.state === 'nothing' &&
        (lost === null ? (
          <span>{texts.codeHint}</span>
        ) : (
          <>
            <Icon name="help" />
            <span>{texts[lost.reason](lost.chars)}</span>
          </>
        ))}
      {looked.state === 'looking' && <span>{texts.looking}</span>}
      {looked.state === 'none' && (
        <>
          <Icon name="cross" />
          <span>{texts.noClass}</span>
        </>
      )}
      {looked.state === 'silent' && (
        <>
          <Icon name="plug" />
          <span>
            {looked.why === common.link.noAnswerTry ? texts.noAnswer : looked.why}{' '}
            <a href={pathTo('/preflight')}>{common.blocked.test}</a>
          </span>
        </>
      )}
    </p>
  )
}

/** The student's join form. Offers a seat that this browser already holds in preference to a new one. */
function StudentForm({ start }: { start: string }) {
  const [code, setCode] = useState(start)
  const [name, setName] = useState(aName)
  const [error, setError] = useState<string | null>(null)
  const [, drawAnew] = useState({})
  const [isSomebodyElse, setIsSomebodyElse] = useState(false)
  const [lost, setLost] = useState<DroppedChars | null>(null)
  const nameField = useRef<HTMLInputElement>(null)
  const form = useRef<HTMLFormElement>(null)
  /** True if Join was pressed before the lookup finished. */
  const [isKeen, setIsKeen] = useState(false)
  const looked = useLook(code)
  const open = looked.state === 'found' && looked.found.phase !== 'closed'
  const seat = open && !isSomebodyElse ? loadSeat(code) : null
  const held = seat?.token === null || seat === null ? null : seat
  // The back/forward cache may restore the page as it was before a seat was stored. Re-render, or joining again would
  // take a second seat.
  useEffect(() => {
    const shown = (event: PageTransitionEvent): void => {
      if (!event.persisted) return
      setIsSomebodyElse(false)
      drawAnew({})
    }
    addEventListener('pageshow', shown)
    return () => removeEventListener('pageshow', shown)
  }, [])

  useEffect(() => {
    if (open && isKeen) form.current?.requestSubmit()
  }, [open, isKeen])

  const submit = (event: Event): void => {
    event.preventDefault()
    if (looked.state === 'none' || (looked.state === 'found' && !open)) {
      // The status below the code already explains the problem.
      if (event.currentTarget instanceof HTMLFormElement) event.currentTarget.querySelector('input')?.focus()
      return
    }
    // The code can be complete while its lookup is still pending.
    const isTyped = code.length === CODE_LENGTH
    setIsKeen(!open && isTyped)
    if (!open) return setError(isTyped ? texts.soon : texts.needCode)
    // Put the code in the URL, so that Back returns to this class and seat instead of an empty form.
    showAddress(pathTo(`/?code=${code}`))
    if (held !== null) return location.assign(wayToPlay(code, held.name, true))
    const clean = cleanName(name)
    if (!clean.ok) {
      setError(translateServerText(clean.reason))
      nameField.current?.focus()
      return
    }
    // Do not overwrite the stored seat until the server has assigned a new one.
    const isSecond = typeof loadSeat(code)?.token === 'string'
    if (isSecond) setTabItem('somebody-else', clean.name)
    location.assign(wayToPlay(code, clean.name, !isSecond && saveSeat(code, { name: clean.name, token: null })))
  }

  return (
    <form class="join-form" ref={form} onSubmit={submit} noValidate>
      <CodeBoxes
        value={code}
        onChange={(next, left) => {
          if (next !== code || left !== null) setLost(left)
          setCode(next)
          setError(null)
          setIsKeen(false)
        }}
        onComplete={() => {
          if (held === null) nameField.current?.focus()
        }}
        label={texts.codeLabel}
        autoFocus={start === ''}
        invalid={looked.state === 'none'}
        describedBy="join-found"
      />
      <LookedLine looked={looked} lost={lost} />
      {held === null ? (
        <>
          <label class="join-label" for="join-name">
            {texts.nameLabel} <span>{texts.nameNote}</span>
          </label>
          <div class="join-name">
            <input
              ref={nameField}
              id="join-name"
              value={name}
              maxLength={80}
              autocomplete="off"
              spellcheck={false}
              onInput={event => {
                setName(event.currentTarget.value)
                setError(null)
                setIsKeen(false)
              }}
              onFocus={event => event.currentTarget.select()}
            />
            <button
              type="button"
              class="key"
              aria-label={texts.anotherName}
              onClick={() => {
                setName(aName())
                setError(null)
              }}
            >
              <Icon name="again" sizePx={24} />
            </button>
          </div>
        </>
      ) : (
        <p class="join-held">
          {texts.backNote(held.name)}{' '}
          <button type="button" class="link" onClick={() => setIsSomebodyElse(true)}>
            {texts.somebodyElse}
          </button>
        </p>
      )}
      <p class="join-error" role="alert">
        {error}
      </p>
      <Button kind="primary" type="submit" iconAfter="right">
        {held === null ? texts.join : texts.back(held.name)}
      </Button>
    </form>
  )
}

/** `/`: a student joins a class, or an instructor opens one. `code` comes from the URL and may be empty. */
export function JoinPage({ code }: { code: string }) {
  const [teaches, setTeaches] = useState(false)
  return (
    <div class="join">
      <main class="join-sheet">
        <Wordmark sizePx={44} />
        <h1>{texts.joinTitle}</h1>
        <p class="join-lead">{texts.joinLead}</p>
        {teaches ? <TeachForm /> : <StudentForm start={code} />}
        <p class="join-foot">
          <button type="button" class="link" onClick={() => setTeaches(!teaches)}>
            {teaches ? texts.student : texts.teach}
          </button>{' '}
          <a class="link" href={pathTo('/solo#tutorial')}>
            {texts.practise}
          </a>{' '}
          <a class="link" href={pathTo('/solo')}>
            {texts.solo}
          </a>{' '}
          <a class="link" href={pathTo('/lab')}>
            {texts.lab}
          </a>{' '}
          <a class="link" href={pathTo('/privacy')}>
            {texts.privacy}
          </a>
          {(Object.keys(LANGUAGES) as Language[])
            .filter(one => one !== language)
            .map(one => (
              <button type="button" class="link" lang={one} onClick={() => chooseLanguage(one)}>
                {LANGUAGES[one]}
              </button>
            ))}
        </p>
      </main>
      <Art />
    </div>
  )
}

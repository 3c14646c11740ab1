import type { VNode } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { VERSION } from '#shared/version.ts'
import { runWhenIdle } from '../../components/run-when-idle.ts'
import { Icon } from '../../components/icon.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { preload } from '../../loader/lazy-import.ts'
import { isOnPublicLink, pathTo } from '../../navigation/paths.ts'
import { loadSavedClasses } from '../../storage/saved-classes.ts'
import { texts } from '#text/join'
import { StudentForm } from './student-form.tsx'
import { SignOutStatus } from '../../components/identity/sign-out.tsx'
import { LanguageButtons } from '../../components/site-header.tsx'
import { learnPath } from './learn-path.ts'

/** A narrower window has no room for the picture, so a phone never downloads it. `join.css` repeats the width. */
const WIDE_WINDOW = '(min-width: 60em)'
/** The picture waits until nobody has typed for this long, so that it never slows down a student who is joining. */
const PICTURE_DELAY_MS = 1_000

/** Loads the picture, which brings the simulation and Phaser with it, after the rest of the page. */
export function DeferredPicture() {
  const [picture, setPicture] = useState<VNode | null>(null)
  useEffect(() => {
    if (picture !== null) return
    let timer: ReturnType<typeof setTimeout> | undefined
    // The page is complete without its picture, so a failure needs no message.
    const load = (): void =>
      void preload(async () => setPicture(await (await import('./live-round.tsx')).loadLiveRound()))
    const postpone = (): void => {
      clearTimeout(timer)
      if (matchMedia(WIDE_WINDOW).matches) timer = setTimeout(runWhenIdle, PICTURE_DELAY_MS, load)
    }
    const events = ['keydown', 'resize']
    for (const event of events) addEventListener(event, postpone)
    postpone()
    return () => {
      clearTimeout(timer)
      for (const event of events) removeEventListener(event, postpone)
    }
  }, [picture])
  return picture
}

/**
 * `/`: says what Netsplit is, and serves a student with a code, a visitor, an instructor, and somebody who learns
 * alone. `code` comes from the URL and may be empty.
 */
export function JoinPage({ code }: { code: string }) {
  const classes = loadSavedClasses()
  return (
    <div class="join">
      <main>
        <div class="join-sheet">
          <Wordmark sizePx={42} />
          <h1>{texts.joinTitle}</h1>
          <p class="join-lead">{texts.joinLead}</p>
          <StudentForm start={code} />
        </div>
        <DeferredPicture />
      </main>
      <footer class="join-others">
        {!isOnPublicLink && (
          <section>
            <h2>{texts.curious}</h2>
            <p>{texts.demoNote}</p>
            <div>
              <a class="button button-light" href={pathTo('/demo')}>
                <Icon name="play" /> {texts.demo}
              </a>{' '}
              <a class="button" href={pathTo('/bots')}>
                {texts.bots}
              </a>
            </div>
          </section>
        )}
        {!isOnPublicLink && (
          <section>
            <h2>{texts.teaching}</h2>
            <p>{classes.length === 0 ? texts.teachingNote : texts.returnTo}</p>
            {classes.map(saved => (
              <a class="link" href={pathTo(`/instructor#${saved.code}`)}>
                {saved.title}
              </a>
            ))}
            <div>
              <a class="button" href={pathTo('/instructor')}>
                {texts.teachOpen}
              </a>
            </div>
          </section>
        )}
        <section class="join-alone">
          <h2>{texts.alone}</h2>
          <p>{texts.aloneNote}</p>
          <div>
            <a class="button" href={learnPath()}>
              {texts.solo}
            </a>
          </div>
        </section>
        <p class="join-links">
          <SignOutStatus />
          <LanguageButtons />
          {(['cards', 'lab', 'privacy'] as const).map(page => (
            <a class="link" href={pathTo(`/${page}`)}>
              {texts[page]}
            </a>
          ))}
          <span translate={false}>v{VERSION}</span>
        </p>
      </footer>
    </div>
  )
}

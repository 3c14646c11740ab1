// The start page of the static site, which has no server and therefore no class to join.

import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { VERSION } from '#shared/version.ts'
import { Icon } from '../../components/icon.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { currentPath, pathTo, projectUrl } from '../../navigation/paths.ts'
import { getOfflineState } from '../../offline/registration.ts'
import type { OfflineState } from '../../offline/registration.ts'
import { texts } from '#text/site'
import { SignOutStatus } from '../../components/identity/sign-out.tsx'
import { LanguageButtons } from '../../components/site-header.tsx'
import { learnPath } from './learn-path.ts'
import './site-page.css'

const TOOLS = ['lab', 'cards', 'sheet', 'replay'] as const

/** No event reports that a service worker was unregistered, so the page polls. */
const OFFLINE_POLL_MS = 1_000

/** Says whether the service worker has stored the site, which needs HTTPS and browser storage. */
function OfflineStatus() {
  const [state, setState] = useState<OfflineState>('unavailable')
  useEffect(() => {
    const timer = setInterval(
      () => void getOfflineState().then(setState, () => setState('unavailable')),
      OFFLINE_POLL_MS,
    )
    return () => clearInterval(timer)
  }, [])
  return <p role="status">{state !== 'unavailable' && texts.offline[state]}</p>
}

function LiveClassGuide() {
  const t = texts.live
  return (
    <>
      <h1>{t.title}</h1>
      <p class="join-lead">{t.offers}</p>
      <ol class="site-steps">
        <li>{projectUrl === '' ? t.get : <a href={projectUrl}>{t.get}</a>}</li>
        <li>{t.start}</li>
        <li>{t.open}</li>
      </ol>
      <p class="join-lead">{t.student}</p>
      <a class="button" href={pathTo('/')}>
        {t.back}
      </a>
    </>
  )
}

/** Shows the start page, or how to get a live class if it was opened at the address of a page that needs one. */
export function SitePage({ title, picture }: { title: string; picture: ComponentChildren }) {
  const isStart = /^\/(index(\.html)?)?$/.test(currentPath())
  return (
    <div class="join site">
      <main>
        <div class="join-sheet">
          <Wordmark sizePx={42} />
          {isStart ? (
            <>
              <h1>{title}</h1>
              <p class="join-lead">{texts.lead}</p>
              <div class="site-actions">
                <a class="button button-primary" href={learnPath()}>
                  <Icon name="play" /> {texts.solo}
                </a>
                <a class="button" href={pathTo('/demo')}>
                  {texts.demo}
                </a>
                <a class="button" href={pathTo('/bots')}>
                  {texts.bots}
                </a>
              </div>
              <nav class="site-tools">
                {TOOLS.map(tool => (
                  <a class="link" href={pathTo(`/${tool}`)}>
                    {texts.tools[tool]}
                  </a>
                ))}
              </nav>
            </>
          ) : (
            <LiveClassGuide />
          )}
        </div>
        {picture}
      </main>
      <footer class="join-others">
        {isStart && (
          <section>
            <h2>{texts.live.heading}</h2>
            <p>
              {texts.live.summary} <a href={pathTo('/instructor')}>{texts.live.how}</a>
            </p>
          </section>
        )}
        <section>
          <h2>{texts.noAccount}</h2>
          <p>{texts.privacy}</p>
          <OfflineStatus />
        </section>
        <p class="join-links">
          <SignOutStatus />
          <LanguageButtons />
          <span translate={false}>v{VERSION}</span>
        </p>
      </footer>
    </div>
  )
}

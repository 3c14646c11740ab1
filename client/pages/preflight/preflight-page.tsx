import { useEffect, useRef, useState } from 'preact/hooks'
import { Wordmark } from '../../components/stage/brand.tsx'
import { Button } from '../../components/controls.tsx'
import { CopyText } from '../../components/class/copy-link.tsx'
import { Icon } from '../../components/icon.tsx'
import { LampGlyph } from '../../components/panels.tsx'
import { tryLine } from './probe.ts'
import { loadTheme } from '../../link/storage/seats.ts'
import { findingsOf, lineNeedsMs, NOTHING_SEEN, overallOf, reportOf } from './findings.ts'
import type { Finding, Seen } from './findings.ts'
import { texts } from '../../texts/preflight.ts'
import { watchClock, watchPicture } from './watch.ts'
import { formatSeconds } from '#shared/i18n/format.ts'
import { pathTo } from '../../link/page/paths.ts'
import { tryJoin } from './join.ts'

const lookMs = 250
/** Time needed by the rendering and clock checks. The test ends after it if no connection opens. */
const DURATION_MS_MIN = 12_000

function Part({ title, finding: { verdict, says, details, advice } }: { title: string; finding: Finding }) {
  return (
    <li class={`preflight-part is-${verdict}`}>
      {verdict === 'fair' ? (
        <Icon name="help" sizePx={28} />
      ) : (
        <LampGlyph state={verdict === 'good' ? 'kept' : verdict === 'bad' ? 'broken' : 'due'} sizePx={28} />
      )}
      <div>
        <h2>
          {title} <span>{texts.verdicts[verdict]}</span>
        </h2>
        <p>{says}</p>
        {advice !== null && <p class="preflight-ask">{advice}</p>}
        {details !== null && <p class="quiet">{details}</p>}
      </div>
    </li>
  )
}

/** Runs the test once and shows its findings. */
function Trial({ lengthMs, onAgain }: { lengthMs: number; onAgain: () => void }) {
  const stage = useRef<HTMLDivElement>(null)
  const [seen, setSeen] = useState<Seen>(NOTHING_SEEN)
  const [leftMs, setLeftMs] = useState(lengthMs)
  useEffect(() => {
    if (stage.current === null) return
    const line = tryLine()
    const join = tryJoin()
    const clock = watchClock()
    const picture = watchPicture(stage.current, loadTheme())
    const startMs = performance.now()
    const stop = (): void => {
      clearInterval(timer)
      line.stop()
      join.stop()
      clock.stop()
      picture.stop()
    }
    const timer = setInterval(() => {
      const now = { line: line.seen(), join: join.seen(), clock: clock.seen(), picture: picture.seen() }
      const isOpen = now.line.state === 'open' || now.line.state === 'opening'
      const left = Math.max(
        0,
        lineNeedsMs(now.line),
        startMs + (isOpen ? lengthMs : Math.min(lengthMs, DURATION_MS_MIN)) - performance.now(),
      )
      setSeen(now)
      setLeftMs(left)
      if (left === 0) stop()
    }, lookMs)
    return stop
  }, [])
  const done = leftMs === 0
  const findings = findingsOf(seen, location.host, done)
  const overall = overallOf(findings)
  return (
    <main class="preflight-main">
      <div class="preflight-head">
        <h1>{overall === null ? texts.title : texts.overall[overall]}</h1>
        <p class="sr-only" role="status">
          {overall === null ? '' : texts.overall[overall]}
        </p>
        {done ? (
          <div class="preflight-keys">
            <Button icon="again" onClick={onAgain}>
              {texts.again}
            </Button>
            <a class="button" href={pathTo('/')}>
              {texts.start}
            </a>
          </div>
        ) : (
          <>
            <p>{texts.lead}</p>
            <div class="preflight-time">
              <progress max={lengthMs} value={lengthMs - leftMs} aria-label={texts.title} />
              <span class="mono">{texts.left(formatSeconds(leftMs, 'left'))}</span>
            </div>
          </>
        )}
      </div>
      <ul class="preflight-parts">
        <Part title={texts.parts.line} finding={findings.line} />
        <Part title={texts.parts.join} finding={findings.join} />
        <Part title={texts.parts.picture} finding={findings.picture} />
        <Part title={texts.parts.clock} finding={findings.clock} />
      </ul>
      {done ? (
        <CopyText
          label={texts.report}
          copy={texts.copy}
          text={reportOf(findings, location.host, navigator.userAgent, new Date())}
        />
      ) : (
        <figure class="preflight-sample">
          <div ref={stage} aria-hidden="true" />
          <figcaption class="quiet">{texts.sample}</figcaption>
        </figure>
      )}
    </main>
  )
}

/**
 * The `/preflight` page. Tests whether the game works on this computer and network and, if not, says who can fix what.
 */
export function PreflightPage({ lengthMs }: { lengthMs: number }) {
  const [trial, setTrial] = useState(1)
  return (
    <div class="preflight">
      <header class="topbar">
        <a class="preflight-home" href={pathTo('/')}>
          <Wordmark sizePx={28} />
        </a>
      </header>
      <Trial key={trial} lengthMs={lengthMs} onAgain={() => setTrial(trial + 1)} />
    </div>
  )
}

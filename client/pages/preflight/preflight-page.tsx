import { useEffect, useRef, useState } from 'preact/hooks'
import { Button } from '../../components/controls.tsx'
import { CopyableText } from '../../components/class/copy-link.tsx'
import { Icon } from '../../components/icon.tsx'
import { InvariantStatusIcon } from '../../components/panels.tsx'
import { probeConnection, probeRoutes, probeClock, probeRendering } from './probes.ts'
import {
  assessMeasurements,
  formatPreflightReport,
  INITIAL_MEASUREMENTS,
  listFindings,
  overallVerdict,
  remainingWatchMs,
} from './findings.ts'
import type { Finding, JoinMeasurement, Measurements } from './findings.ts'
import { texts } from '#text/preflight'
import { formatSeconds } from '#shared/i18n/format.ts'
import { pathTo } from '../../navigation/paths.ts'
import { texts as common } from '#text/common'
import { dial, DialError, ProxyError } from '../../room/join-room.ts'
import type { RoomSocket } from '../../room/join-room.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import { PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'
import { cleanName, suggestName } from '#shared/classroom/names.ts'
import { isStorageUnavailable } from '../../storage/safe-storage.ts'
import { findMissingFeatures } from '../../boot/missing-features.ts'
import { loadMission } from '../../loader/missions.ts'
import { toLobbyView } from '../../room/lobby-view.ts'
import { SiteHeader } from '../../components/index.ts'

const JOIN_TIMEOUT_MS = 20_000

/** Joins a test room and loads a mission with the same functions as a student's page. Rejects with their errors. */
async function join(signal: AbortSignal): Promise<void> {
  const cleanedName = cleanName(suggestName(0))
  if (!cleanedName.ok) throw new Error(cleanedName.reason.code)
  let socketPromise: Promise<RoomSocket> | undefined
  await new Promise<void>((resolve, reject) => {
    const closed = (code: number | null): void => reject(new DialError(common.link.noAnswer, code, true))
    signal.addEventListener('abort', () => closed(null))
    // The room sends its state before its first message, so a browser that cannot decode the state has thrown by the
    // time the message arrives.
    let hasLobby = false
    socketPromise = dial(
      PREFLIGHT_RESERVATION.roomId,
      { role: 'student', name: cleanedName.name },
      {
        lobby: state => (hasLobby = toLobbyView(state, 0, null).phase === 'lobby'),
        message: () => (hasLobby ? resolve() : reject(new Error(common.link.refused))),
        closed,
        socketStalled: () => undefined,
      },
      signal,
    )
    socketPromise.catch(reject)
  }).finally(
    () =>
      void socketPromise?.then(
        opened => opened.close(),
        () => undefined,
      ),
  )
  await Promise.all(Object.keys(missionRegistry).slice(0, 1).map(loadMission))
}

/** Starts a test join. Returns a getter for the result so far, and a function that stops the test. */
function probeJoin(signal: AbortSignal): () => JoinMeasurement {
  const controller = new AbortController()
  const timeoutTimer = setTimeout(() => controller.abort(), JOIN_TIMEOUT_MS)
  let measurement: JoinMeasurement = {
    state: 'joining',
    errorText: '',
    missingFeatures: findMissingFeatures(),
    isStorageBlocked: isStorageUnavailable(),
  }
  join(controller.signal).then(
    () => (measurement = { ...measurement, state: 'joined' }),
    (error: Error) => {
      const state = error instanceof ProxyError ? 'proxy' : error instanceof DialError ? 'unreachable' : 'failed'
      measurement = { ...measurement, state, errorText: error.message }
    },
  )
  signal.addEventListener('abort', () => {
    clearTimeout(timeoutTimer)
    controller.abort()
  })
  return () => measurement
}

const POLL_INTERVAL_MS = 250
/** Time needed by the rendering and clock checks. The test ends after it if no connection opens. */
const DURATION_MS_MIN = 12_000

function FindingItem({ title, finding: { verdict, summary, details, advice } }: { title: string; finding: Finding }) {
  return (
    <li class={`preflight-part is-${verdict}`}>
      {verdict === 'fair' ? (
        <Icon name="help" sizePx={28} />
      ) : (
        <InvariantStatusIcon state={verdict === 'good' ? 'kept' : verdict === 'bad' ? 'broken' : 'due'} sizePx={28} />
      )}
      <div>
        <h2>
          {title} <span>{texts.verdicts[verdict]}</span>
        </h2>
        <p>{summary}</p>
        {advice !== null && <p class="preflight-ask">{advice}</p>}
        {details !== null && <p class="quiet">{details}</p>}
      </div>
    </li>
  )
}

/** Runs the test once and shows its findings. */
function PreflightRun({ durationMs, onRestart }: { durationMs: number; onRestart: () => void }) {
  const stage = useRef<HTMLDivElement>(null)
  const [measurements, setMeasurements] = useState<Measurements>(INITIAL_MEASUREMENTS)
  const [remainingMs, setRemainingMs] = useState(durationMs)
  useEffect(() => {
    if (stage.current === null) return
    const probes = new AbortController()
    const line = probeConnection(probes.signal)
    const join = probeJoin(probes.signal)
    const routes = probeRoutes(probes.signal)
    const clock = probeClock(probes.signal)
    const picture = probeRendering(stage.current, probes.signal)
    const startMs = performance.now()
    const stop = (): void => {
      clearInterval(timer)
      probes.abort()
    }
    const timer = setInterval(() => {
      const latest = { line: line(), join: join(), routes: routes(), clock: clock(), picture: picture() }
      const isOpen = latest.line.state === 'open' || latest.line.state === 'opening'
      const nextRemainingMs = Math.max(
        0,
        remainingWatchMs(latest.line),
        latest.routes?.some(({ state }) => state === 'waiting') === true ? POLL_INTERVAL_MS : 0,
        startMs + (isOpen ? durationMs : Math.min(durationMs, DURATION_MS_MIN)) - performance.now(),
      )
      setMeasurements(latest)
      setRemainingMs(nextRemainingMs)
      if (nextRemainingMs === 0) stop()
    }, POLL_INTERVAL_MS)
    return stop
  }, [])
  const done = remainingMs === 0
  const findings = assessMeasurements(measurements, location.host, done)
  const overall = overallVerdict(findings)
  return (
    <main class="preflight-main">
      <div class="preflight-head">
        <h1>{overall === null ? texts.title : texts.overall[overall]}</h1>
        <p class="sr-only" role="status">
          {overall === null ? '' : texts.overall[overall]}
        </p>
        {done ? (
          <div class="preflight-keys">
            <Button icon="again" onClick={onRestart}>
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
              <progress max={durationMs} value={durationMs - remainingMs} aria-label={texts.title} />
              <span class="mono">{texts.left({ seconds: formatSeconds(remainingMs, 'left') })}</span>
            </div>
          </>
        )}
      </div>
      <ul class="preflight-parts">
        {listFindings(findings).map(([part, finding]) => (
          <FindingItem key={part} title={texts.parts[part]} finding={finding} />
        ))}
      </ul>
      {done ? (
        <CopyableText
          label={texts.report}
          buttonLabel={texts.copy}
          text={formatPreflightReport(findings, location.host, navigator.userAgent, new Date())}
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
export function PreflightPage({ durationMs }: { durationMs: number }) {
  const [runNumber, setRunNumber] = useState(1)
  return (
    <div class="preflight">
      <SiteHeader homeClass="preflight-home" />
      <PreflightRun key={runNumber} durationMs={durationMs} onRestart={() => setRunNumber(runNumber + 1)} />
    </div>
  )
}

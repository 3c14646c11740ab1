import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { useKeys } from '../../../components/hooks/use-keys.ts'
import { replaySteps } from '#shared/recording/replay.ts'
import { texts } from '../../../texts/reveal.ts'
import { Counterfactual } from '../../../components/class/counterfactual.tsx'
import { Course } from './course.tsx'
import { Details } from './details.tsx'
import type { MetricsUpdate } from '#shared/wire/messages.ts'
import { KeyButton } from '../../../components/controls.tsx'
import { LiftedMap } from './lifted-map.tsx'
import { justBefore, MomentList } from './moment-list.tsx'
import type { Par } from '#shared/report/par.ts'
import type { Recording } from '#shared/recording/format.ts'
import { Result } from './result.tsx'
import type { Debrief } from '#shared/reveal/reveal.ts'
import { STEADY_MS } from '../../../model/student/selection.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { selectKeyMoments } from '#shared/reveal/chief-moments.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { digitOf } from '../../../model/student/digit-key.ts'
import { createFutureRunner } from '#shared/fork/futures.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import { debriefSteps } from '#shared/reveal/reveal.ts'
import { useSteps } from '../../../components/hooks/use-steps.ts'
import { isUnsound } from '#shared/reveal/moments.ts'
import { findSlumps } from '#shared/reveal/slump.ts'
import { FUTURES } from '../../../model/what-if/what-if.ts'
import { findPosition } from '#shared/sim/model/shown/position.ts'
import { OwnClosing } from '../../../components/position/closing.tsx'

/**
 * Duration of the fog-lifting animation. A key press during it only skips the animation, since it may have been meant
 * for the round.
 */
const LIFTING_MS = 2_400
/** Time slices can be long because the page is not interactive until the debrief is computed. */
const DEBRIEF_SLICE_MS = 250

/** Counts the futures forked at `atMs` that violate an invariant, in the same way as the replay's "what if". */
function* brokenFutures(mission: Mission, recording: Recording, atMs: SimMs): Generator<unknown, number, void> {
  const future = createFutureRunner(forkOriginOf(mission, yield* replaySteps(recording), atMs), { atMs, changes: [] })
  let broken = 0
  for (let n = 1; n <= FUTURES; n++) {
    if (future(n).length > 0) broken++
    yield
  }
  return broken
}

/** Computes a seat's debrief in time slices. Returns null until it is done. */
export const useDebrief = (
  mission: Mission | null,
  recording: Recording | null,
  seat: number,
  onFailed: () => void,
): Debrief | null =>
  useSteps(
    () => (mission === null || recording === null ? null : debriefSteps(mission, recording, seat)),
    [mission, recording, seat],
    {
      sliceMs: DEBRIEF_SLICE_MS,
      onFailed,
    },
  )

/** Placeholder displayed while the debrief is computed. */
export const StillFog = () => (
  <section class="reveal reveal-waiting" role="status">
    <h2>{texts.lifting}</h2>
  </section>
)

interface Props {
  mission: Mission
  recording: Recording
  debrief: Debrief
  par: Par | null
  metrics: MetricsUpdate['values'] | null
  /** Score of the previous attempt on the same network. */
  before?: number | undefined
  onAgain: () => void
  /** Opens the replay at the URL fragment `hash`. */
  onReplay: (hash: string) => void
}

/** Summarises a round: the student's beliefs against the true state, the key moments, the score and the next steps. */
export function FogLifts({ mission, recording, debrief, par, metrics, before, onAgain, onReplay }: Props) {
  const [isLifting, setLifting] = useState(true)
  const below = useRef<HTMLDivElement>(null)
  const shownMs = useMemo(() => performance.now(), [])
  useEffect(() => {
    const timer = setTimeout(() => setLifting(false), LIFTING_MS)
    return () => clearTimeout(timer)
  }, [])
  const own = useMemo(() => selectKeyMoments(debrief.moments), [debrief])
  const moments = useMemo(
    () => (par === null ? own : selectKeyMoments([...own, ...findSlumps(debrief, par)])),
    [own, par],
  )
  const recordings = useMemo(() => [recording], [recording])
  const position = findPosition(mission, recording.header.settings.position)
  const t = texts.keys
  const doubtful = own.find(one => isUnsound(one) && one.cost > 0) ?? own.find(isUnsound)
  const forkMs = justBefore((doubtful ?? own[0])?.atMs ?? 0)
  // Wait for par, and skip the count if there was no doubtful decision, since no future would then have a violation.
  const isCounted = par !== null && doubtful !== undefined
  const broken = useSteps(() => (isCounted ? brokenFutures(mission, recording, forkMs) : null), [debrief, isCounted])
  const settled = debrief.bets.flatMap(({ outcome }) => outcome ?? [])
  const ways = [
    { label: t.again, note: t.beat(debrief.earned.total), go: onAgain },
    { label: t.above, note: t.whole, go: () => onReplay('#above') },
    {
      label: t.whatIf(formatClock(forkMs, 'm:ss')),
      // Bots play the futures. If they avoid every violation, a count of 0 would seem to contradict the one that just
      // happened.
      note: broken === null || broken === 0 ? t.change : t.futures(broken, FUTURES),
      go: () => onReplay(`#what-if=${forkMs}`),
    },
    {
      label: t.more,
      note: settled.length === 0 ? null : texts.bets.won(settled.filter(({ isWon }) => isWon).length, settled.length),
      go: () => {
        below.current?.focus()
        below.current?.scrollIntoView()
      },
    },
  ]
  const press = (at: number): void => {
    if (performance.now() - shownMs >= STEADY_MS) ways[at]?.go()
  }
  useKeys(event => (isLifting ? setLifting(false) : press((digitOf(event) ?? 0) - 1)))
  return (
    <>
      <section class={isLifting ? 'reveal is-lifting' : 'reveal'} aria-label={texts.lifting}>
        {position === undefined ? (
          <LiftedMap debrief={debrief} />
        ) : (
          <OwnClosing mission={mission} position={position} recordings={recordings} own={debrief.node} />
        )}
        <div class="reveal-story">
          <Course debrief={debrief} par={par} moments={moments} />
          <h3 class="sr-only">{texts.moment.title}</h3>
          {moments.length === 0 ? (
            <p>{texts.moment.none}</p>
          ) : (
            <MomentList moments={moments} mission={mission} onReplay={onReplay} isNumbered />
          )}
          <Counterfactual mission={mission} recordings={recordings} />
          <div class="reveal-ways">
            {ways.map(({ label, note }, at) => (
              <KeyButton
                key={at}
                number={at + 1}
                label={label}
                consequence={note}
                state={at === 0 ? 'hot' : 'rest'}
                onPress={() => press(at)}
              />
            ))}
          </div>
        </div>
        <Result mission={mission} debrief={debrief} par={par} before={before} metrics={metrics} />
      </section>
      <div class="reveal-details" ref={below} tabIndex={-1}>
        <Details debrief={debrief} mission={mission} onReplay={onReplay} />
      </div>
    </>
  )
}

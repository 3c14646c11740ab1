import { useEffect, useMemo, useState } from 'preact/hooks'
import type { SimMs } from '#shared/sim/model/types.ts'
import { Button } from '../../../components/index.ts'
import { AS_PLAYED_KEY } from '../../../model/what-if/alternatives.ts'
import type { Alternative } from '../../../model/what-if/alternatives.ts'
import { WorkerPool, createWorkers } from '../../../model/what-if/worker-pool.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { invariantDifferences, findDivergenceMs } from '../../../model/what-if/differences.ts'
import {
  QUICK_ESTIMATE_FUTURE_COUNT,
  WhatIfRunner,
  violatedInvariants,
  violationPercent,
} from '../../../model/what-if/what-if.ts'
import { texts as all } from '#text/replay'
import { FutureCurve, FutureGrid } from './futures.tsx'
import { formatClock } from '#shared/i18n/format.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'

const texts = all.whatIf
/** Futures are simulated once the cursor has been still for this long. */
const EVALUATE_DEBOUNCE_MS = 40
/** A longer delay, because the divergence is computed on the main thread. */
const DIVERGENCE_DEBOUNCE_MS = 400
const ANY_INVARIANT = ''

export interface WhatIfProps {
  round: ReplayRound
  nowMs: SimMs
  /** The alternatives are not evaluated during playback. */
  playing: boolean
  alternatives: readonly Alternative[]
  /** The invariant of the selected violation, or null. */
  selectedInvariant: string | null
  /** A request to select an alternative. Each request is a new object. */
  selectRequest: { key: string } | null
  onSeek: (ms: SimMs) => void
  /** Opens an alternative beside the round; null while a fork is being simulated. */
  onOpen: ((alternative: Alternative) => void) | null
  /** Receives the selected alternative, so that a page shortcut can open it. */
  chosenRef: { current: Alternative | null }
  onCompose: () => void
}

/**
 * Shows alternatives at the cursor, how often each leads to a violation, and the point of no return: the time from
 * which a violation was almost inevitable.
 */
export function WhatIfPanel({
  round,
  nowMs,
  playing,
  alternatives,
  selectedInvariant,
  selectRequest,
  onSeek,
  onOpen,
  chosenRef,
  onCompose,
}: WhatIfProps) {
  const [key, setKey] = useState(selectRequest?.key ?? AS_PLAYED_KEY)
  useEffect(() => {
    if (selectRequest !== null) setKey(selectRequest.key)
  }, [selectRequest])
  const runner = useMemo(() => new WhatIfRunner(round, new WorkerPool(round.replayed, createWorkers())), [round])
  useEffect(() => () => runner.dispose(), [runner])
  const chosen = alternatives.find(item => item.key === key) ?? alternatives[0]
  chosenRef.current = chosen ?? null
  const atMs = Math.round(nowMs)
  const alternativeKeys = alternatives.map(item => item.key).join()
  useEffect(() => {
    if (playing) return
    const timer = setTimeout(() => runner.evaluateAt(atMs, alternatives, chosen?.key ?? ''), EVALUATE_DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [runner, atMs, playing, alternativeKeys, chosen?.key])
  useEffect(() => {
    if (chosen !== undefined) runner.computeCurve(chosen)
  }, [runner, chosen?.key])
  // Follows the selected violation until the user picks another invariant.
  const [invariant, setInvariant] = useState(selectedInvariant)
  useEffect(() => setInvariant(selectedInvariant), [selectedInvariant])
  const shares = runner.shares.value
  const chosenShares = chosen === undefined ? undefined : shares.get(chosen.key)
  const progress = runner.progress.value
  const stopped = runner.stopped.value
  const curve = runner.curve.value
  const asPlayed = alternatives.find(item => item.key === AS_PLAYED_KEY)
  const asPlayedShares = shares.get(AS_PLAYED_KEY)
  const isOther = chosen !== undefined && asPlayed !== undefined && chosen !== asPlayed
  // With too few futures, differences are noise.
  const [largestDifference] =
    isOther &&
    chosenShares !== undefined &&
    asPlayedShares !== undefined &&
    Math.min(chosenShares.total, asPlayedShares.total) >= QUICK_ESTIMATE_FUTURE_COUNT
      ? invariantDifferences(asPlayedShares, chosenShares)
      : []
  const [divergenceMs, setDivergenceMs] = useState<SimMs | null>(null)
  useEffect(() => {
    setDivergenceMs(null)
    if (playing || !isOther) return
    const timer = setTimeout(
      () => setDivergenceMs(findDivergenceMs(round, asPlayed, chosen, atMs)),
      DIVERGENCE_DEBOUNCE_MS,
    )
    return () => clearTimeout(timer)
  }, [round, atMs, playing, chosen?.key])
  const violated = violatedInvariants([...shares.values(), ...curve.map(point => point.shares)])
  const nameOf = (id: string | null): string | null => id && invariantName(round.mission, id)
  const invariants = Object.keys(round.mission.scoring.invariants).filter(
    item => item === invariant || violated.has(item),
  )
  return (
    <section class="what-if" aria-label={texts.head({ clock: formatClock(nowMs) })}>
      <div class="what-if-choose">
        <h3>{texts.head({ clock: formatClock(nowMs) })}</h3>
        <div role="radiogroup" aria-label={texts.head({ clock: formatClock(nowMs) })}>
          {alternatives.map(item => {
            const share = shares.get(item.key)
            const percent = share === undefined ? null : violationPercent(share, invariant)
            return (
              <label key={item.key} class={item === chosen ? 'is-chosen' : ''}>
                <input type="radio" name="what-if" checked={item === chosen} onChange={() => setKey(item.key)} />
                <span title={item.label}>{item.label}</span>
                <b
                  class="mono"
                  aria-label={
                    percent === null || share === undefined ? texts.none : texts.share({ percent, of: share.total })
                  }
                >
                  {percent === null ? '-' : Math.round(percent)}
                </b>
              </label>
            )
          })}
        </div>
        {(largestDifference !== undefined || divergenceMs !== null) && (
          <p class="what-if-why">
            {largestDifference !== undefined &&
              texts.differs({
                invariant: invariantName(round.mission, largestDifference.invariant),
                other: largestDifference.other,
                asPlayed: largestDifference.asPlayed,
              })}{' '}
            {divergenceMs !== null && (
              <button type="button" class="link" onClick={() => onSeek(divergenceMs)}>
                {texts.partsAt({ clock: formatClock(divergenceMs, 'm:ss') })}
              </button>
            )}
          </p>
        )}
        <div class="what-if-keys">
          <Button
            icon="fork"
            disabledReason={
              chosen === undefined || chosen.key === AS_PLAYED_KEY ? texts.same : onOpen === null ? texts.making : null
            }
            onClick={() => {
              if (chosen !== undefined) onOpen?.(chosen)
            }}
          >
            {texts.open}
          </Button>
          <Button icon="plus" opensDialog onClick={onCompose}>
            {texts.other}
          </Button>
        </div>
      </div>
      <div class="what-if-curve">
        <div class="what-if-head">
          <h3>{texts.breaking}</h3>
          <select
            aria-label={texts.breaking}
            title={texts.curve({ invariant: nameOf(invariant) })}
            value={invariant ?? ANY_INVARIANT}
            onChange={({ currentTarget: { value } }) => setInvariant(value === ANY_INVARIANT ? null : value)}
          >
            {[null, ...invariants].map(item => (
              <option key={item ?? ANY_INVARIANT} value={item ?? ANY_INVARIANT}>
                {texts.ofInvariant({
                  invariant: nameOf(item),
                  percent: chosenShares === undefined ? null : violationPercent(chosenShares, item),
                })}
              </option>
            ))}
          </select>
          {progress !== null && (
            <button
              type="button"
              class="what-if-stop"
              title={texts.progress({ percent: progress * 100 })}
              onClick={() => (stopped ? runner.resume() : runner.stop())}
            >
              <progress max={1} value={progress} aria-label={texts.progress({ percent: progress * 100 })} />
              {stopped ? texts.goOn : texts.stop}
            </button>
          )}
        </div>
        <FutureCurve
          points={curve.map(point => ({ atMs: point.atMs, percent: violationPercent(point.shares, invariant) ?? 0 }))}
          endMs={round.endMs}
          nowMs={nowMs}
          noReturnMs={runner.noReturnMs(invariant)}
          onSeek={onSeek}
        />
      </div>
      <div class="what-if-grid">
        <h3>{texts.futures}</h3>
        <FutureGrid
          total={chosenShares?.total ?? 0}
          violated={
            chosenShares === undefined
              ? 0
              : Math.round(((violationPercent(chosenShares, invariant) ?? 0) * chosenShares.total) / 100)
          }
        />
      </div>
      {runner.error.value !== null && (
        <p role="alert" class="what-if-error">
          {texts.failed({ why: runner.error.value })}
        </p>
      )}
    </section>
  )
}

import { useEffect, useMemo, useState } from 'preact/hooks'
import type { SimMs } from '#shared/sim/model/types.ts'
import { Button } from '../../../components/index.ts'
import { AS_PLAYED } from '../../../model/what-if/alternatives.ts'
import type { Alternative } from '../../../model/what-if/alternatives.ts'
import { Crew, workers } from '../../../model/what-if/worker-pool.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { invariantDifferences, partingMs } from '../../../model/what-if/what-differs.ts'
import { FIRST_FUTURES, WhatIf, violatedInvariants, percentOf } from '../../../model/what-if/what-if.ts'
import { texts as all } from '../../../texts/replay.ts'
import { FutureCurve, FutureGrid } from './futures.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.whatIf
/** Futures are simulated once the cursor has been still for this long. */
const STILL_MS = 40
/** A longer delay, because the divergence is computed on the main thread. */
const REST_MS = 400
const ANY = ''

export interface WhatIfProps {
  round: Round
  nowMs: SimMs
  /** The alternatives are not evaluated during playback. */
  playing: boolean
  alternatives: readonly Alternative[]
  /** The invariant of the selected violation, or null. */
  walked: string | null
  /** A request to select an alternative. Each request is a new object. */
  wish: { key: string } | null
  onSeek: (ms: SimMs) => void
  /** Opens an alternative beside the round; null while a fork is being simulated. */
  onOpen: ((alternative: Alternative) => void) | null
  /** Receives the selected alternative, so that a page shortcut can open it. */
  choice: { current: Alternative | null }
  onCompose: () => void
}

/** Shows alternatives at the cursor, how often each leads to a violation, and the point of no return. */
export function WhatIfPanel({
  round,
  nowMs,
  playing,
  alternatives,
  walked,
  wish,
  onSeek,
  onOpen,
  choice,
  onCompose,
}: WhatIfProps) {
  const [key, setKey] = useState(wish?.key ?? AS_PLAYED)
  useEffect(() => {
    if (wish !== null) setKey(wish.key)
  }, [wish])
  const whatIf = useMemo(() => new WhatIf(round, new Crew(round.replayed, workers())), [round])
  useEffect(() => () => whatIf.end(), [whatIf])
  const chosen = alternatives.find(one => one.key === key) ?? alternatives[0]
  choice.current = chosen ?? null
  const atMs = Math.round(nowMs)
  const alternativeKeys = alternatives.map(one => one.key).join()
  useEffect(() => {
    if (playing) return
    const timer = setTimeout(() => whatIf.look(atMs, alternatives, chosen?.key ?? ''), STILL_MS)
    return () => clearTimeout(timer)
  }, [whatIf, atMs, playing, alternativeKeys, chosen?.key])
  useEffect(() => {
    if (chosen !== undefined) whatIf.draw(chosen)
  }, [whatIf, chosen?.key])
  // Follows the selected violation until the user picks another invariant.
  const [invariant, setInvariant] = useState(walked)
  useEffect(() => setInvariant(walked), [walked])
  const shares = whatIf.shares.value
  const own = chosen === undefined ? undefined : shares.get(chosen.key)
  const done = whatIf.done.value
  const stopped = whatIf.stopped.value
  const curve = whatIf.curve.value
  const asPlayed = alternatives.find(one => one.key === AS_PLAYED)
  const before = shares.get(AS_PLAYED)
  const isOther = chosen !== undefined && asPlayed !== undefined && chosen !== asPlayed
  // With too few futures, differences are noise.
  const [largestDifference] =
    isOther && own !== undefined && before !== undefined && Math.min(own.total, before.total) >= FIRST_FUTURES
      ? invariantDifferences(before, own)
      : []
  const [partsMs, setPartsMs] = useState<SimMs | null>(null)
  useEffect(() => {
    setPartsMs(null)
    if (playing || !isOther) return
    const timer = setTimeout(() => setPartsMs(partingMs(round, asPlayed, chosen, atMs)), REST_MS)
    return () => clearTimeout(timer)
  }, [round, atMs, playing, chosen?.key])
  const seen = violatedInvariants([...shares.values(), ...curve.map(point => point.shares)])
  const invariants = Object.keys(round.mission.invariants).filter(one => one === invariant || seen.has(one))
  return (
    <section class="what-if" aria-label={texts.head(formatClock(nowMs))}>
      <div class="what-if-choose">
        <h3>{texts.head(formatClock(nowMs))}</h3>
        <div role="radiogroup" aria-label={texts.head(formatClock(nowMs))}>
          {alternatives.map(one => {
            const share = shares.get(one.key)
            const percent = share === undefined ? null : percentOf(share, invariant)
            return (
              <label key={one.key} class={one === chosen ? 'is-chosen' : ''}>
                <input type="radio" name="what-if" checked={one === chosen} onChange={() => setKey(one.key)} />
                <span title={one.label}>{one.label}</span>
                <b
                  class="mono"
                  aria-label={percent === null || share === undefined ? texts.none : texts.share(percent, share.total)}
                >
                  {percent === null ? '-' : Math.round(percent)}
                </b>
              </label>
            )
          })}
        </div>
        {(largestDifference !== undefined || partsMs !== null) && (
          <p class="what-if-why">
            {largestDifference !== undefined &&
              texts.differs(largestDifference.invariant, largestDifference.other, largestDifference.asPlayed)}{' '}
            {partsMs !== null && (
              <button type="button" class="link" onClick={() => onSeek(partsMs)}>
                {texts.partsAt(formatClock(partsMs, 'm:ss'))}
              </button>
            )}
          </p>
        )}
        <div class="what-if-keys">
          <Button
            icon="fork"
            refusal={
              chosen === undefined || chosen.key === AS_PLAYED ? texts.same : onOpen === null ? texts.making : null
            }
            onClick={() => {
              if (chosen !== undefined) onOpen?.(chosen)
            }}
          >
            {texts.open}
          </Button>
          <Button icon="plus" onClick={onCompose}>
            {texts.other}
          </Button>
        </div>
      </div>
      <div class="what-if-curve">
        <div class="what-if-head">
          <h3>{texts.breaking}</h3>
          <select
            aria-label={texts.breaking}
            title={texts.curve(invariant)}
            value={invariant ?? ANY}
            onChange={({ currentTarget: { value } }) => setInvariant(value === ANY ? null : value)}
          >
            {[null, ...invariants].map(one => (
              <option key={one ?? ANY} value={one ?? ANY}>
                {texts.ofInvariant(one, own === undefined ? null : percentOf(own, one))}
              </option>
            ))}
          </select>
          {done !== null && (
            <button
              type="button"
              class="what-if-stop"
              title={texts.progress(done)}
              onClick={() => (stopped ? whatIf.goOn() : whatIf.stop())}
            >
              <progress max={1} value={done} aria-label={texts.progress(done)} />
              {stopped ? texts.goOn : texts.stop}
            </button>
          )}
        </div>
        <FutureCurve
          points={curve.map(point => ({ atMs: point.atMs, percent: percentOf(point.shares, invariant) ?? 0 }))}
          endMs={round.endMs}
          nowMs={nowMs}
          noReturnMs={whatIf.noReturnMs(invariant)}
          onSeek={onSeek}
        />
      </div>
      <div class="what-if-grid">
        <h3>{texts.futures}</h3>
        <FutureGrid
          of={own?.total ?? 0}
          broken={own === undefined ? 0 : Math.round(((percentOf(own, invariant) ?? 0) * own.total) / 100)}
        />
      </div>
      {whatIf.error.value !== null && (
        <p role="alert" class="what-if-error">
          {texts.failed(whatIf.error.value)}
        </p>
      )}
    </section>
  )
}

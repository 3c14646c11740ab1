import { isStepUsed } from '#shared/lesson/sheets/time-budget/budget.ts'
import type { TimeBudgetText } from '#shared/lesson/sheets/time-budget/en.ts'
import type { Answers, Prefill } from '#shared/lesson/sheets/time-budget/shape.ts'
import { NodeGlyph, PacketGlyph } from '../../../stage/glyphs.tsx'
import { SeeIt, useOwnNode } from '../../parts/origin.tsx'

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)
const percent = (part: number, all: number): string => `${(100 * part) / Math.max(1, all)}%`

/** Draws a request as a trace: one bar for the total time, and below it a span for each step. */
export function RequestBar({ given: { node, atMs, steps }, t }: { given: Prefill; t: TimeBudgetText }) {
  const own = useOwnNode()
  const times = steps.map(({ ms }) => ms)
  const allMs = sum(times)
  const piece = ({ kind, ms, node: at, packet }: Prefill['steps'][number], place: number) => (
    <i
      key={place}
      class={`budget-piece is-${kind === 'wait' && at === own ? 'own' : (packet?.family ?? kind)}`}
      style={{ left: percent(sum(times.slice(0, place)), allMs), width: percent(ms, allMs) }}
    />
  )
  return (
    <>
      <p>
        <b>{t.slowest(node, allMs)}</b> <SeeIt atMs={atMs} />
      </p>
      <ol class="budget-trace">
        <li class="is-whole" aria-hidden="true">
          <span class="budget-track">{steps.map(piece)}</span>
        </li>
        {steps.map((step, place) => (
          <li key={place}>
            {step.packet === undefined ? (
              <NodeGlyph letter={step.node} own={step.node === own} sizePx={20} />
            ) : (
              <PacketGlyph {...step.packet} sizePx={15} />
            )}
            <span>{t.stepKinds[step.kind](step.node)}</span>
            <span class="budget-track">{piece(step, place)}</span>
            <span class="mono">{t.seconds(step.ms)}</span>
          </li>
        ))}
      </ol>
      <small>{t.gameTime}</small>
    </>
  )
}

/** Draws the student's timeouts end to end against the objective. The part that exceeds the objective is hatched. */
export function BudgetBar({ answers: { objectiveMs, steps }, t }: { answers: Answers; t: TimeBudgetText }) {
  const limits = steps.map(step => (isStepUsed(step) ? (step.limitMs ?? 0) : 0))
  const sumMs = sum(limits)
  const allMs = Math.max(sumMs, objectiveMs ?? 0)
  return (
    <div class="budget-own">
      <div class="budget-track" aria-hidden="true">
        {limits.map(
          (limitMs, place) =>
            limitMs > 0 && (
              <i
                key={place}
                class="budget-piece is-limit"
                style={{ left: percent(sum(limits.slice(0, place)), allMs), width: percent(limitMs, allMs) }}
              >
                {limitMs / allMs > 0.03 && place + 1}
              </i>
            ),
        )}
        {objectiveMs !== null && <i class="budget-beyond" style={{ left: percent(objectiveMs, allMs) }} />}
      </div>
      <small>{objectiveMs !== null && t.budget(sumMs, objectiveMs)}</small>
    </div>
  )
}

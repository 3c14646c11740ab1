import { isStepUsed } from '#shared/lesson/sheets/time-budget/budget.ts'
import type { Answers, Prefill } from '#shared/lesson/sheets/time-budget/schema.ts'
import type { TimeBudgetText } from '#text/lesson/sheets/time-budget'
import { NodeGlyph, PacketGlyph } from '../../../stage/glyphs.tsx'
import { ReplayLink, useOwnNode } from '../../parts/origin.tsx'

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)
const percent = (part: number, total: number): string => `${(100 * part) / Math.max(1, total)}%`

/** Draws a request as a trace: one bar for the total time, and below it a span for each step. */
export function RequestBar({ problem: { node, atMs, steps }, t }: { problem: Prefill; t: TimeBudgetText }) {
  const ownNode = useOwnNode()
  const times = steps.map(({ ms }) => ms)
  const totalMs = sum(times)
  const renderSegment = ({ kind, ms, node: stepNode, packet }: Prefill['steps'][number], index: number) => (
    <i
      key={index}
      class={`budget-piece is-${kind === 'wait' && stepNode === ownNode ? 'own' : (packet?.family ?? kind)}`}
      style={{ left: percent(sum(times.slice(0, index)), totalMs), width: percent(ms, totalMs) }}
    />
  )
  return (
    <>
      <p>
        <b>{t.slowest({ node, ms: totalMs })}</b> <ReplayLink atMs={atMs} />
      </p>
      <ol class="budget-trace">
        <li class="is-whole" aria-hidden="true">
          <span class="budget-track">{steps.map(renderSegment)}</span>
        </li>
        {steps.map((step, index) => (
          <li key={index}>
            {step.packet === undefined ? (
              <NodeGlyph glyph={step.node} isOwn={step.node === ownNode} sizePx={20} />
            ) : (
              <PacketGlyph {...step.packet} sizePx={15} />
            )}
            <span>{t.stepKinds[step.kind](step)}</span>
            <span class="budget-track">{renderSegment(step, index)}</span>
            <span class="mono">{t.seconds({ ms: step.ms, isShort: step.ms < 100 })}</span>
          </li>
        ))}
      </ol>
      <small>{t.gameTime}</small>
    </>
  )
}

/**
 * Draws the student's per-step timeouts end to end, compared with the latency objective. The part that exceeds the
 * objective is hatched.
 */
export function BudgetBar({ answers: { objectiveMs, steps }, t }: { answers: Answers; t: TimeBudgetText }) {
  const limits = steps.map(step => (isStepUsed(step) ? (step.limitMs ?? 0) : 0))
  const sumMs = sum(limits)
  const totalMs = Math.max(sumMs, objectiveMs ?? 0)
  return (
    <div class="budget-own">
      <div class="budget-track" aria-hidden="true">
        {limits.map(
          (limitMs, index) =>
            limitMs > 0 && (
              <i
                key={index}
                class="budget-piece is-limit"
                style={{ left: percent(sum(limits.slice(0, index)), totalMs), width: percent(limitMs, totalMs) }}
              >
                {limitMs / totalMs > 0.03 && index + 1}
              </i>
            ),
        )}
        {objectiveMs !== null && <i class="budget-beyond" style={{ left: percent(objectiveMs, totalMs) }} />}
      </div>
      <small>
        {objectiveMs !== null && t.budget({ sumMs, objectiveMs, excessMs: Math.max(0, sumMs - objectiveMs) })}
      </small>
    </div>
  )
}

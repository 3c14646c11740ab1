import { texts } from '../../texts/debrief.ts'
import type { Par } from '#shared/report/par.ts'

/** Clusters closer than this percentage of the axis are stacked. */
const STACK_DISTANCE_PERCENT = 4

/**
 * Plots all clusters on one axis relative to the bots' score, without names or ranks. The dotted band is the range of
 * correct bots across seeds.
 */
export function ParAxis({ count, results }: { count: number; results: readonly { earned: number; par: Par }[] }) {
  const differences = results.map(({ earned, par }) => earned - par.total).toSorted((a, b) => a - b)
  const meanOf = (edge: 'low' | 'high'): number =>
    results.reduce((sum, { par }) => sum + (par[edge] - par.total) / results.length, 0)
  const botRange = { low: Math.floor(meanOf('low')) - 0.5, high: Math.ceil(meanOf('high')) + 0.5 }
  const unit = Math.max(5, botRange.high - botRange.low)
  // One wrong answer can cost more than a whole round earns, so compress the axis far from zero.
  const scaled = (points: number): number => Math.asinh(points / unit)
  const min = scaled(Math.min(-unit, ...differences))
  const max = scaled(Math.max(unit, ...differences))
  const xOf = (points: number): number => 4 + (92 * (scaled(points) - min)) / (max - min)
  const columns: number[][] = []
  for (const points of differences) {
    const last = columns.at(-1)
    if (last !== undefined && xOf(points) - xOf(last[0] ?? 0) < STACK_DISTANCE_PERCENT) last.push(points)
    else columns.push([points])
  }
  const signed = (points: number): string => (points > 0 ? `+${points}` : String(points))
  return (
    <section class="par-axis">
      <h2>
        {texts.projector.against(count)}{' '}
        <span>{results.length === 0 ? texts.projector.parComes : texts.projector.luck}</span>
      </h2>
      <div role="img" aria-label={`${texts.projector.against(count)}: ${differences.map(signed).join(', ')}`}>
        <i class="par-luck" style={{ left: `${xOf(botRange.low)}%`, right: `${100 - xOf(botRange.high)}%` }} />
        <span class="par-column par-line" style={{ left: `${xOf(0)}%` }}>
          <b>{texts.projector.par}</b>
        </span>
        {columns.map(([points = 0, ...rest]) => (
          <span class="par-column" style={{ left: `${xOf(points)}%` }}>
            {[points, ...rest].map(() => (
              <svg class="par-cluster" viewBox="-24 -24 48 48">
                <circle r="24" fill="var(--stage)" />
                {[0, 1, 2, 3, 4].map(n => (
                  <circle cy="-15" r="6.5" transform={`rotate(${n * 72})`} />
                ))}
              </svg>
            ))}
            {Math.abs(xOf(points) - xOf(0)) >= STACK_DISTANCE_PERCENT && <b>{signed(points)}</b>}
          </span>
        ))}
      </div>
    </section>
  )
}

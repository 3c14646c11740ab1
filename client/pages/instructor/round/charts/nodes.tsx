import type { LoadTimeSeries } from '#shared/analysis/metrics.ts'
import { Chart } from '../../../../components/timeline/chart.tsx'
import { texts as all } from '#text/instructor-view'
import { theme } from '../../../../model/theme.ts'

const texts = all.metrics
/** Number of boxes drawn per node. Higher counts appear only as a number. */
const MISSED_BOXES_MAX = 4

/** Returns the first node with the highest value. */
const findWorstNode = (nodes: readonly string[], values: { readonly [node: string]: number }): string =>
  nodes.reduce((worst, node) => ((values[node] ?? 0) > (values[worst] ?? 0) ? node : worst), nodes[0] ?? '')
const formatPerNode = (nodes: readonly string[], values: { readonly [node: string]: number }): string =>
  nodes.map(node => `${node} ${values[node] ?? 0}`).join(', ')

/** Charts the queue length of the node whose queue is currently the longest. */
export function QueueChart({
  metrics: { queue, queueNow, timesMs },
  nodes,
  faultTimesMs,
}: {
  metrics: LoadTimeSeries
  nodes: readonly string[]
  faultTimesMs: readonly number[]
}) {
  const worst = findWorstNode(nodes, queueNow)
  return (
    <div class="chart-cell">
      <h3>
        <span>{texts.queueAt({ node: worst })}</span>
        <b>{queueNow[worst] ?? 0}</b>
      </h3>
      <Chart
        theme={theme.value}
        label={texts.perNode({ title: texts.queue, values: formatPerNode(nodes, queueNow) })}
        times={timesMs}
        violationTimes={faultTimesMs}
        series={[{ label: worst, values: queue[worst] ?? [], bold: true }]}
      />
    </div>
  )
}

/** Charts each node's replication lag as a bar. */
export function LagChart({
  title,
  nodes,
  values,
}: {
  title: string
  nodes: readonly string[]
  values: { readonly [node: string]: number }
}) {
  const maxValue = Math.max(1, ...nodes.map(node => values[node] ?? 0))
  return (
    <div class="chart-cell">
      <h3>
        <span>{title}</span>
        <b>{values[findWorstNode(nodes, values)] ?? 0}</b>
      </h3>
      <ul class="chart-nodes" aria-label={title}>
        {nodes.map(node => (
          <li key={node}>
            <span aria-hidden="true">
              <i style={{ height: `${((values[node] ?? 0) / maxValue) * 100}%` }} />
            </span>
            <b>{node}</b>
            <small>{values[node] ?? 0}</small>
          </li>
        ))}
      </ul>
    </div>
  )
}

/** Charts how many recent heartbeats each node has missed. */
export function MissedHeartbeatsChart({
  nodes,
  values,
}: {
  nodes: readonly string[]
  values: { readonly [node: string]: number }
}) {
  return (
    <div class="chart-cell">
      <h3>
        <span>{texts.missed}</span>
        <b>{values[findWorstNode(nodes, values)] ?? 0}</b>
      </h3>
      <ul class="chart-missed" aria-label={texts.missed}>
        {nodes.map(node => (
          <li key={node}>
            {Array.from({ length: MISSED_BOXES_MAX }, (_, index) => (
              <i
                key={index}
                aria-hidden="true"
                class={MISSED_BOXES_MAX - index <= (values[node] ?? 0) ? 'is-full' : ''}
              />
            ))}
            <b>{node}</b>
            <span class="sr-only">{values[node] ?? 0}</span>
          </li>
        ))}
      </ul>
    </div>
  )
}

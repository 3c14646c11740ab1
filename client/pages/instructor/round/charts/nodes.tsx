import { Chart } from '../../../../components/timeline/chart.tsx'
import { texts as all } from '#text/instructor-view'
import { theme } from '../../../../model/theme.ts'
import { ChartCell } from './clients.tsx'
import type { TimeSeriesProps } from './clients.tsx'

const texts = all.metrics

interface PerNodeProps {
  nodes: readonly string[]
  values: { readonly [node: string]: number }
}
/** Number of boxes drawn per node. Higher counts appear only as a number. */
const MISSED_BOXES_MAX = 4

/** Returns the first node with the highest value. */
const findWorstNode = (nodes: readonly string[], values: { readonly [node: string]: number }): string =>
  nodes.reduce((worst, node) => ((values[node] ?? 0) > (values[worst] ?? 0) ? node : worst), nodes[0] ?? '')
const formatPerNode = (nodes: readonly string[], values: { readonly [node: string]: number }): string =>
  nodes.map(node => `${node} ${values[node] ?? 0}`).join(', ')

/** Charts the queue length of the node whose queue is currently the longest. */
export function QueueChart({ metrics, nodes, faultTimesMs }: TimeSeriesProps & { nodes: readonly string[] }) {
  const { queue, queueNow, timesMs } = metrics
  const worst = findWorstNode(nodes, queueNow)
  return (
    <ChartCell title={texts.queueAt({ node: worst })} value={queueNow[worst] ?? 0}>
      <Chart
        theme={theme.value}
        label={texts.perNode({ title: texts.queue, values: formatPerNode(nodes, queueNow) })}
        times={timesMs}
        violationTimes={faultTimesMs}
        series={[{ label: worst, values: queue[worst] ?? [], bold: true }]}
      />
    </ChartCell>
  )
}

/** Charts each node's replication lag as a bar. */
export function LagChart({ title, nodes, values }: PerNodeProps & { title: string }) {
  const maxValue = Math.max(1, ...nodes.map(node => values[node] ?? 0))
  return (
    <ChartCell title={title} value={values[findWorstNode(nodes, values)] ?? 0}>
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
    </ChartCell>
  )
}

/** Charts how many recent heartbeats each node has missed. */
export function MissedHeartbeatsChart({ nodes, values }: PerNodeProps) {
  return (
    <ChartCell title={texts.missed} value={values[findWorstNode(nodes, values)] ?? 0}>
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
    </ChartCell>
  )
}

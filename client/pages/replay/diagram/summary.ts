import type { PlacedLine } from '../../../model/diagram/chart.ts'
import { texts as all } from '#text/replay'
import type { DiagramScene } from './diagram-scene.ts'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.spaceTime

/** Describes the visible part of the diagram for screen readers. */
export function describeDiagram({ chart, view, lines }: DiagramScene): string {
  const { axis } = chart
  const from = Math.max(0, view.from)
  const to = Math.min(axis.end, view.to)
  const rangeText =
    axis.kind === 'true'
      ? texts.stretch({ from: formatClock(from), to: formatClock(to) })
      : texts.stretchLogical({ from: Math.round(from), to: Math.round(to) })
  const overlapsView = (begin: number, end: number): boolean => begin <= view.to && end >= view.from
  const countMessages = (predicate: (item: PlacedLine) => boolean): number =>
    new Set((lines ?? []).filter(predicate).map(({ line }) => `${line.sent} ${line.again}`)).size
  const messages =
    lines === null
      ? texts.tooMany
      : texts.counted({
          all: countMessages(() => true),
          late: countMessages(({ line }) => line.fate === 'late'),
          lost: countMessages(({ line }) => line.fate === 'lost'),
          again: countMessages(({ line }) => line.again),
        })
  const downtimeTexts = (['crashed', 'paused'] as const).flatMap(kind => {
    const nodes = new Set(
      chart.downtimes.filter(item => item.kind === kind && overlapsView(item.at, item.until)).map(item => item.node),
    )
    return nodes.size === 0 ? [] : [texts.wasDown({ how: kind, nodes: [...nodes].toSorted().join(', ') })]
  })
  const partitionCount = new Set(
    chart.partitions
      .filter(partition => overlapsView(partition.fromMs, partition.toMs))
      .map(partition => partition.fromMs),
  ).size
  return [
    rangeText,
    messages,
    ...downtimeTexts,
    ...(partitionCount > 0 ? [texts.partitions({ count: partitionCount })] : []),
  ].join(' ')
}

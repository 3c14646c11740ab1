import type { PlacedLine } from '../../../model/diagram/chart.ts'
import { texts as all } from '../../../texts/replay.ts'
import type { Picture } from './picture.ts'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.spaceTime

/** Describes the visible part of the diagram for screen readers. */
export function summaryOf({ chart, view, lines }: Picture): string {
  const { axis } = chart
  const from = Math.max(0, view.from)
  const to = Math.min(axis.end, view.to)
  const stretch =
    axis.kind === 'true'
      ? texts.stretch(formatClock(from), formatClock(to))
      : texts.stretchLogical(Math.round(from), Math.round(to))
  const touches = (begin: number, end: number): boolean => begin <= view.to && end >= view.from
  const of = (fits: (one: PlacedLine) => boolean): number =>
    new Set((lines ?? []).filter(fits).map(({ line }) => `${line.sent} ${line.again}`)).size
  const messages =
    lines === null
      ? texts.tooMany
      : texts.counted(
          of(() => true),
          of(({ line }) => line.fate === 'late'),
          of(({ line }) => line.fate === 'lost'),
          of(({ line }) => line.again),
        )
  const down = (['crashed', 'paused'] as const).flatMap(kind => {
    const nodes = new Set(
      chart.downs.filter(one => one.kind === kind && touches(one.at, one.until)).map(one => one.node),
    )
    return nodes.size === 0 ? [] : [texts.wasDown([...nodes].toSorted().join(', '), kind)]
  })
  const cuts = new Set(chart.tears.filter(tear => touches(tear.fromMs, tear.toMs)).map(tear => tear.fromMs)).size
  return [stretch, messages, ...down, ...(cuts > 0 ? [texts.cuts(cuts)] : [])].join(' ')
}

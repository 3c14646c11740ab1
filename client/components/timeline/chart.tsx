import { useEffect, useRef } from 'preact/hooks'
import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'

interface ChartSeries {
  label: string
  values: readonly (number | null)[]
  /** A dash pattern, to distinguish lines without colour. Solid by default. */
  dash?: readonly number[]
  bold?: boolean
}
export interface ChartProps {
  /** A sentence that describes the chart to screen readers. */
  label: string
  times: readonly number[]
  series: readonly ChartSeries[]
  /** Drawn as thin vertical lines. */
  violationTimes?: readonly number[]
  theme: 'dark' | 'light'
}

/** A time-series chart on a canvas, in the page's colours. Fills its container and redraws when the data changes. */
export function Chart({ label, times, series, violationTimes = [], theme }: ChartProps) {
  const container = useRef<HTMLDivElement>(null)
  const chart = useRef<uPlot | null>(null)
  const latest = useRef({ times, series, violationTimes })
  latest.current = { times, series, violationTimes }
  const seriesKey = JSON.stringify(series.map(({ label: name, dash, bold }) => [name, dash, bold]))
  useEffect(() => {
    const element = container.current
    if (element === null) return
    const style = getComputedStyle(element)
    const colour = (name: string): string => style.getPropertyValue(name).trim()
    const plot = new uPlot(
      {
        width: element.clientWidth,
        height: element.clientHeight,
        legend: { show: false },
        cursor: { show: false },
        padding: [4, 0, 0, 0],
        scales: { x: { time: false }, y: { range: (_self, _min, max) => [0, Math.max(1, max)] } },
        axes: [{ show: false }, { show: false }],
        series: [
          {},
          ...latest.current.series.map(({ dash, bold = false }) => ({
            stroke: colour(bold ? '--ink' : '--ink-2'),
            width: bold ? 2 : 1.2,
            points: { show: false },
            spanGaps: false,
            ...(dash === undefined ? {} : { dash: [...dash] }),
          })),
        ],
        hooks: {
          draw: [
            self => {
              self.ctx.save()
              self.ctx.strokeStyle = colour('--fault')
              self.ctx.lineWidth = devicePixelRatio
              for (const time of latest.current.violationTimes) {
                const x = Math.round(self.valToPos(time, 'x', true))
                self.ctx.beginPath()
                self.ctx.moveTo(x, self.bbox.top)
                self.ctx.lineTo(x, self.bbox.top + self.bbox.height)
                self.ctx.stroke()
              }
              self.ctx.restore()
            },
          ],
        },
      },
      toAlignedData(latest.current),
      element,
    )
    chart.current = plot
    const observer = new ResizeObserver(() =>
      plot.setSize({ width: element.clientWidth, height: element.clientHeight }),
    )
    observer.observe(element)
    return () => {
      observer.disconnect()
      plot.destroy()
      chart.current = null
    }
  }, [theme, seriesKey])
  const key = JSON.stringify([times, series.map(({ values }) => values), violationTimes])
  useEffect(() => {
    chart.current?.setData(toAlignedData(latest.current))
  }, [key])
  return <div class="chart" ref={container} role="img" aria-label={label} />
}

const toAlignedData = ({ times, series }: Pick<ChartProps, 'times' | 'series'>): uPlot.AlignedData => [
  [...times],
  ...series.map(({ values }) => [...values]),
]

import { formatClock, formatSeconds, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import type { Panel } from '#shared/sim/model/view/screen.ts'

/**
 * Renders a mission's panels, which show a node's state as tables and counters. The mission supplies all their text.
 */
export function ViewPanels({ panels }: { panels: readonly Panel[] }) {
  return (
    <>
      {panels.map(panel => (
        <ViewPanel key={panel.title} panel={panel} />
      ))}
    </>
  )
}

function ViewPanel({ panel }: { panel: Panel }) {
  switch (panel.kind) {
    case 'table':
      return <TablePanel panel={panel} />
    case 'vector':
      return <VectorPanel panel={panel} />
    case 'waits':
      return <WaitsPanel panel={panel} />
    case 'intervals':
      return <IntervalsPanel panel={panel} />
    case 'thread':
      return <ThreadPanel panel={panel} />
  }
}

function ThreadPanel({ panel: { title, note, posts } }: { panel: Extract<Panel, { kind: 'thread' }> }) {
  return (
    <section class="view-panel">
      <h3>{title}</h3>
      <ul class="thread">
        {posts.map(({ key, depth, author, text, isHeld }) => (
          <li
            key={key}
            class={author === null ? 'is-missing' : isHeld ? 'is-held' : undefined}
            style={{ marginInlineStart: `${depth}em` }}
          >
            <b>{author}</b> <span>{text}</span>
          </li>
        ))}
      </ul>
      {note !== null && <p>{note}</p>}
    </section>
  )
}

function TablePanel({ panel: { title, head, rows, empty } }: { panel: Extract<Panel, { kind: 'table' }> }) {
  if (rows.length === 0)
    return (
      <section class="view-panel">
        <h3>{title}</h3>
        <p>{empty}</p>
      </section>
    )
  return (
    <section class="view-panel">
      <table>
        <caption>{title}</caption>
        <thead>
          <tr>
            {head.map(heading => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, cells, highlighted }) => (
            <tr key={key} class={highlighted === true ? 'is-marked' : ''}>
              {cells.map((cell, index) =>
                index === 0 ? (
                  <th key={index} scope="row">
                    {cell}
                  </th>
                ) : (
                  <td key={index} class="mono">
                    {cell}
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

function VectorPanel({ panel: { title, of } }: { panel: Extract<Panel, { kind: 'vector' }> }) {
  return (
    <section class="view-panel">
      <h3>{title}</h3>
      <ul class="vector">
        {of.map(({ node, value, own }) => (
          <li key={node} class={own ? 'is-own' : ''}>
            <b>{node}</b>
            <span class="mono">{value}</span>
          </li>
        ))}
      </ul>
    </section>
  )
}

function IntervalsPanel({ panel: { title, fromMs, toMs, of } }: { panel: Extract<Panel, { kind: 'intervals' }> }) {
  const percent = (ms: number): string => `${(100 * (ms - fromMs)) / Math.max(1, toMs - fromMs)}%`
  return (
    <section class="view-panel">
      <h3>{title}</h3>
      <ul class="intervals">
        {of.map(interval => (
          <li key={interval.key} class={interval.own ? 'is-own' : ''}>
            <b>{interval.label}</b>
            <span class="interval-line">
              <i
                style={{
                  insetInlineStart: percent(interval.fromMs),
                  insetInlineEnd: `calc(100% - ${percent(interval.toMs)})`,
                }}
              />
            </span>
            <span class="mono">
              {formatClock(interval.fromMs)} - {formatClock(interval.toMs)}
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}

function WaitsPanel({ panel: { title, legend, maxMs, rows } }: { panel: Extract<Panel, { kind: 'waits' }> }) {
  const percent = (ms: number): string => `${Math.min(100, (100 * ms) / maxMs)}%`
  return (
    <section class="view-panel">
      <h3>{title}</h3>
      <ul class="waits">
        {rows.map(({ label, earlierMs, nowMs, limitMs }) => (
          <li key={label} class={nowMs >= limitMs ? 'is-marked' : ''}>
            <b>{label}</b>
            <span
              class="waits-line"
              role="img"
              aria-label={`${legend.earlier}: ${earlierMs.map(ms => formatSeconds(ms, 'whole')).join(', ')}; ${legend.limit}: ${formatSecondsWithUnit(limitMs, 'whole')}`}
            >
              {earlierMs.map(ms => (
                <i class="waits-earlier" style={{ left: percent(ms) }} />
              ))}
              <i class="waits-now" style={{ width: percent(nowMs) }} />
              <i class="waits-limit" style={{ left: percent(limitMs) }} />
            </span>
            <span class="mono">{formatSecondsWithUnit(nowMs, 'whole')}</span>
          </li>
        ))}
      </ul>
      <p class="waits-legend" aria-hidden="true">
        <i class="waits-earlier" /> {legend.earlier} <i class="waits-now" /> {legend.now} <i class="waits-limit" />{' '}
        {legend.limit}
      </p>
    </section>
  )
}

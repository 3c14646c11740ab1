import type { HistoryPanel } from '#shared/sim/model/view/chart.ts'
import { TableHead } from '../../components/index.ts'

/** Renders the history of a mission's chart. The mission supplies all its text. */
export function HistoryTable({ panel: { title, head, rows, empty } }: { panel: HistoryPanel }) {
  if (rows.length === 0)
    return (
      <section class="history-table">
        <h3>{title}</h3>
        <p>{empty}</p>
      </section>
    )
  return (
    <section class="history-table">
      <table>
        <caption>{title}</caption>
        <TableHead titles={head} />
        <tbody>
          {rows.map(({ key, cells }) => (
            <tr key={key}>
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

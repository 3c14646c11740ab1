import type { IncidentAccount } from '#shared/describe/incident.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { texts } from '#text/incident'

const PARTS = ['decision', 'fault', 'harm'] as const

/** Shows the decision, the fault and the harm of an incident, each with its time. A missing part is left out. */
export function IncidentSummary({ account }: { account: IncidentAccount }) {
  return (
    <ol class="chain">
      {PARTS.map(
        part =>
          account[part] && (
            <li key={part} data-part={part}>
              <span class="chain-step">
                {texts.parts[part]} <time class="mono">{formatClock(account[part].atMs, 'm:ss')}</time>
              </span>{' '}
              {account[part].sentence}
            </li>
          ),
      )}
    </ol>
  )
}

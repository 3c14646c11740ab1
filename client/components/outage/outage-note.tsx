import { describeOutage } from '#shared/describe/outage.ts'
import { findOutage } from '#shared/outages/index.ts'
import { texts } from '#text/outages'
import { NewTabLink } from '../controls.tsx'
import './outage-note.css'

/** An outage's story, the link to its source, what our version simplifies, and its cure. */
export function OutageNote({ id }: { id: string }) {
  const source = findOutage(id)?.source
  if (source === undefined) return null
  const { story, simplification, cure, cureNote } = describeOutage(id)
  return (
    <div class="outage-note">
      <p>
        {story} <NewTabLink href={source}>{texts.source({ site: new URL(source).hostname })}</NewTabLink>
      </p>
      <p class="outage-simplification">
        <b>{texts.simplified}</b> {simplification}
      </p>
      <p>
        <b>{texts.ourCure}</b> {cure}. {cureNote}
      </p>
    </div>
  )
}

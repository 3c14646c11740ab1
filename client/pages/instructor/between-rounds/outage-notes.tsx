import { describeOutage } from '#shared/describe/outage.ts'
import { texts } from '#text/outages'
import { NewTabLink } from '../../../components/index.ts'
import { OutageNote } from '../../../components/outage/outage-note.tsx'
import { pathTo } from '../../../navigation/paths.ts'

/** Tells the instructor which real outage the class has just played, and leads to its cure. */
export function OutageNotes({ id }: { id: string }) {
  const { title, cure } = describeOutage(id)
  return (
    <div>
      <h2 class="frame-label">{title}</h2>
      <OutageNote id={id} />
      <p>
        <NewTabLink href={pathTo(`/bots#outage=${id}`)}>{texts.playWithBots({ cure })}</NewTabLink>
      </p>
    </div>
  )
}

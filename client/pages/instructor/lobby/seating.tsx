import { NodeGlyph } from '../../../components/index.ts'
import { texts } from '#text/instructor'
import { manageStudent } from '../students/students-dialog.tsx'
import { formatTables } from '../class/seat-text.ts'
import type { SessionProps } from '../state/session.ts'

/** Shows who plays which node in every cluster. A click on a name is a shortcut to Manage students. */
export function Seating({ session, lobby }: SessionProps) {
  return (
    <div class="seating">
      {lobby.clusters.map(cluster => (
        <div key={cluster.name}>
          <h3>
            {cluster.name} <small>{formatTables(cluster.seats)}</small>
          </h3>
          {cluster.seats.map(({ node, student, name, here, playedBy }) => (
            <p
              key={node}
              class={student === '' ? 'seating-bot' : 'seating-student'}
              onClick={() => student !== '' && !lobby.isInTrial && manageStudent(session, student)}
            >
              <NodeGlyph
                glyph={node}
                shape={playedBy === 'student' ? 'circle' : 'square'}
                state={student !== '' && !here ? 'silent' : 'ok'}
                sizePx={22}
              />
              <span>{student === '' ? texts.lobby.bot : name}</span>
              {student !== '' && !here && <small>{texts.lobby.gone}</small>}
            </p>
          ))}
        </div>
      ))}
    </div>
  )
}

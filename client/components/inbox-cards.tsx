import type { ComponentChildren } from 'preact'
import { PacketGlyph } from './stage/glyphs.tsx'
import type { PacketFamily } from './stage/glyphs.tsx'

export interface InboxCardProps {
  packet: { family: PacketFamily; hollow?: boolean }
  /** The message as a sentence: "D asks for your vote in term 3." */
  sentence: ComponentChildren
  explanation?: ComponentChildren
  /** The message's name, as on the stage. */
  kind: string
  age: string
}

/** Shows one message of a node's inbox. */
export function InboxCard({ packet, sentence, explanation = null, kind, age }: InboxCardProps) {
  return (
    <article class="inbox-card">
      <div class="inbox-card-head">
        <PacketGlyph {...packet} />
        <span class="inbox-card-text">
          <b>{sentence}</b>
          {explanation && <span class="inbox-card-explanation">{explanation}</span>}
          <span class="inbox-card-foot mono">
            <span>{kind}</span>
            <span>{age}</span>
          </span>
        </span>
      </div>
    </article>
  )
}

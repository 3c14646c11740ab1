import { useState } from 'preact/hooks'
import { SLIDE_MARKDOWN_LENGTH_MAX, SLIDE_TITLE_LENGTH_MAX } from '#shared/classroom/session/slides.ts'
import type { TextSlide } from '#shared/classroom/session/slides.ts'
import { slideWithoutNotes, textsOf } from '#shared/lesson/markup/notes.ts'
import { SlideBox } from '../../../../components/slides/slide.tsx'
import { FittedTextSlide } from '../../../../components/slides/text-slide.tsx'
import { PrivateNotes } from '../../lesson/material/private-notes.tsx'
import { UnusableList } from '../../lesson/material/unusable.tsx'
import { MarkupField } from '../../lesson/material/markup-field.tsx'
import { texts } from '#text/session'
import { TextField } from './fields.tsx'

const t = texts.edit

/** Below this scale, text is under 22 px on a projector that is 1,280 px wide. */
const READABLE_SCALE_MIN = 0.6

interface SlideFieldsProps {
  slide: TextSlide
  /** `maySplit` is true after a paste or a new line. Until then, three dashes may yet become the rule of a table. */
  onChange(slide: TextSlide, maySplit?: boolean): void
}

const countLines = (text: string): number => text.split('\n').length

/** Edits a slide beside its preview. */
export function SlideFields({ slide, onChange }: SlideFieldsProps) {
  const [scale, setScale] = useState(1)
  // The field has no `maxLength`, which would silently drop the end of a pasted text.
  const isTooLong = slide.markdown.length > SLIDE_MARKDOWN_LENGTH_MAX
  const previewed = { ...slide, markdown: slide.markdown.slice(0, SLIDE_MARKDOWN_LENGTH_MAX) }
  return (
    <div class="material">
      <div>
        <TextField
          label={t.slideTitle}
          value={slide.title}
          max={SLIDE_TITLE_LENGTH_MAX}
          onChange={title => onChange({ ...slide, title })}
        />
        <label>
          <span>{t.markdown}</span>
          <MarkupField
            rows={10}
            value={slide.markdown}
            placeholder={t.markdownExample}
            onInput={({ inputType, currentTarget: { value } }) =>
              onChange(
                { ...slide, markdown: value },
                inputType === 'insertFromPaste' || countLines(value) > countLines(slide.markdown),
              )
            }
          />
        </label>
        <small class="quiet">{t.markdownRules}</small>
      </div>
      <div>
        <small class="quiet">{t.preview}</small>
        <SlideBox>
          <FittedTextSlide slide={slideWithoutNotes(previewed)} onFit={setScale} />
        </SlideBox>
        <b role="status">
          {isTooLong ? t.slideTooLong({ max: SLIDE_MARKDOWN_LENGTH_MAX }) : scale < READABLE_SCALE_MIN && t.smallText}
        </b>
        <UnusableList sources={textsOf(previewed)} />
        <PrivateNotes sources={textsOf(previewed)} />
      </div>
    </div>
  )
}

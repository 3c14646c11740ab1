import { OPTION_LENGTH_MAX, OPTIONS_MAX } from '#shared/wire/question.ts'
import { Button } from '../../../../components/index.ts'
import { texts } from '#text/lesson-controls'

/** Edits the options of a question. The caller drops those that stay empty. */
export function OptionsField({ options, onChange }: { options: readonly string[]; onChange(options: string[]): void }) {
  return (
    <div class="ask-options-free">
      {options.map((option, index) => (
        <label key={index}>
          <span class="sr-only">{texts.poll.option({ n: index + 1 })}</span>
          <input
            class="field"
            value={option}
            placeholder={texts.poll.option({ n: index + 1 })}
            maxLength={OPTION_LENGTH_MAX}
            onInput={event => onChange(options.with(index, event.currentTarget.value))}
          />
        </label>
      ))}
      {options.length < OPTIONS_MAX && (
        <Button kind="quiet" onClick={() => onChange([...options, ''])}>
          {texts.poll.more}
        </Button>
      )}
    </div>
  )
}

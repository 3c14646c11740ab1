import type { english } from '../tables.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  title: 'Tablas para una hoja de cálculo',
  close: 'Cerrar',
  oneEach: 'Cada tabla es un archivo CSV.',
  numbers: 'Mi hoja de cálculo escribe los números así',
  dialects: { point: '1.5', comma: '1,5', swiss: '1.5 (Suiza)' },
  separators: { ',': 'Las columnas se separan con comas.', ';': 'Las columnas se separan con punto y coma.' },
  hint: 'Si todo cae en una sola columna, elige aquí otra opción.',
}

import type { english } from '../cards.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  pageTitle: 'Netsplit: tarjetas de conceptos',
  title: 'Tarjetas de conceptos',
  lead: 'Una idea, una imagen, una pregunta. Elige una tarjeta y sigue con Espacio.',
  views: { all: 'Tarjetas', reading: 'Para leer', terms: 'Glosario' },
  viewsLabel: 'Partes de esta página',
  parts: { basics: 'Qué es', further: 'Para ir más allá' },
  minutes: minutes => `${minutes} min`,
  notes: {
    title: 'Notas para el docente',
    talkingPoint: 'Di',
    question: 'Pregunta, y cuenta hasta diez',
    answer: 'Respuesta',
    commonRemarks: 'Si oyes',
    quoted: remark => `«${remark}»`,
    sources: 'Fuentes',
  },
  themes: { light: 'Claro', dark: 'Oscuro' },
  one: {
    place: (number, all) => `Tarjeta ${number} de ${all}`,
    notes: 'Notas',
    showAnswer: 'Ver la respuesta',
    hideAnswer: 'Ocultar la respuesta',
    fill: 'Pantalla completa',
    before: 'Atrás',
    next: 'Siguiente',
    last: 'Todas las tarjetas',
    isLast: 'Esta es la última tarjeta.',
    space: 'Espacio',
    keys: 'Flechas: atrás y adelante. A: respuesta. N: notas. F: pantalla completa.',
  },
  print: {
    slides: 'Imprimir, o guardar como PDF',
    withNotes: 'Lo mismo con notas',
    how: 'Una tarjeta por página. Para tener diapositivas, elige «Guardar como PDF» como impresora.',
  },
  unknown: query => `No hay ninguna tarjeta «${query}». Aquí están todas.`,
  reading: {
    lead: 'Los textos están en inglés; los minutos son para quien lo tiene como segunda lengua. Tras cada uno sabrás responder su pregunta.',
    ofPart: part => `Para leer: ${part}`,
  },
  terms: {
    search: 'Busca un término',
    resultCount: count => (count === 1 ? '1 término' : `${count} términos`),
    none: query => `Ningún término contiene «${query}». Prueba con una palabra más corta.`,
    inMissions: names => `En ${names}.`,
    loading: 'Los términos de las misiones están en camino.',
    failed: 'Los términos de las misiones no se cargaron. Mira tu red y vuelve a cargar la página.',
  },
}

import type { english } from './en.ts'

export const spanish: typeof english = {
  clocks: {
    idea: ['No hay dos relojes que coincidan del todo.', 'La hora sola no prueba qué fue primero.'],
    speakerNotes: 'Un reloj sirve para las personas y para las esperas. Para el orden, usa un contador.',
    question: 'El almacén guarda la hora más tardía. ¿Qué color queda? ¿Está bien?',
    answer: 'Queda el rojo. Está mal: B sabía del rojo cuando escribió azul.',
    vote: {
      options: ['Rojo, y está bien', 'Rojo, y está mal', 'Azul, y está bien', 'Azul, y está mal'],
      correctOption: 1,
    },
    commonResponses: [
      {
        response: 'Ajusta los relojes por la red.',
        reply: 'Eso hace la diferencia pequeña, no cero, y una máquina puede escribir muchas veces en un milisegundo.',
      },
      {
        response: 'Que un servidor diga la hora.',
        reply: 'Su respuesta es antigua cuando llega, y no sabes exactamente cuánto.',
      },
    ],
    sources: { 'lamport-1978': '', 'kleppmann-2017': 'capítulo 8' },
    summary:
      'Dos líneas de tiempo. A escribe rojo a las 12:05 de su reloj, y avisa a B. Después B escribe azul, a las 12:03 de su propio reloj.',
    labels: {
      red: 'escribe rojo',
      blue: 'escribe azul',
      byA: 'según el reloj de A',
      byB: 'según el reloj de B',
      tells: 'A avisa a B',
    },
  },
  lamport: {
    idea: ['Cuenta tus sucesos. Si un mensaje trae', 'una cuenta mayor, sigue desde ahí.'],
    speakerNotes: 'Así un efecto siempre tiene un número mayor que su causa.',
    question: 'Un suceso tiene el 3 y otro el 5. ¿Causó el primero al segundo?',
    answer:
      'Los números solos no lo dicen. Las casillas son A 3, B 3 y 4, C 1 y 5: el 3 de B llevó al 5; el de A, no. Solo es seguro que el suceso con el 5 no causó ninguno de los dos.',
    vote: { options: ['Sí', 'No', 'Los números solos no lo dicen'], correctOption: 2 },
    commonResponses: [
      {
        response: 'Menor quiere decir antes.',
        reply: 'Dos nodos que nunca hablan cuentan los dos desde 1. Los números no dicen nada de sus horas.',
      },
      {
        response: 'Entonces no sirve.',
        reply:
          'Todos los nodos pueden ordenar por él, con el nombre del nodo para los empates, y ningún efecto va antes que su causa.',
      },
    ],
    sources: { 'lamport-1978': '' },
    summary:
      'Tres líneas de tiempo con una casilla por suceso. A tiene tres: 1, 2 y una vacía; el segundo envía a B. B lo recibe y luego envía a C. C tiene un suceso y luego recibe de B. Las casillas de B y C están vacías.',
    labels: {},
  },
  vectors: {
    idea: ['Lleva una cuenta por cada nodo.', 'Así ves si un suceso sabía del otro.'],
    speakerNotes:
      'Compara sitio por sitio. Si cada sello es mayor en alguno, ningún suceso sabía del otro: son concurrentes.',
    question: '(2 1 0) y (1 1 3): ¿sabía alguno de los dos del otro?',
    answer: 'No. El primero es mayor en A; el segundo, en C. Son concurrentes.',
    vote: {
      options: [
        'El primero sabía del segundo',
        'El segundo sabía del primero',
        'Ninguno sabía del otro',
        'Los números no lo dicen',
      ],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'Pues usemos vectores en todo.',
        reply:
          'Un vector tiene un número por cada nodo que escribe, y en general no vale uno más corto. Dynamo descarta las entradas más viejas de uno largo, y entonces puede ver un conflicto donde no lo hubo.',
      },
      { response: '¿Cuál de los dos es posterior?', reply: 'Ninguno. Necesitas una regla, o unirlos.' },
    ],
    sources: {
      'fidge-1988': '',
      'mattern-1989': '',
      'charron-bost-1991': 'la longitud',
      'decandia-2007': 'sección 4.4, sobre descartar',
    },
    summary:
      'Dos sellos, cada uno con una cuenta para A, B y C. Un suceso en A tiene 2 1 0. Un suceso en C tiene 1 1 3.',
    labels: {
      atA: 'Un suceso en A',
      atC: 'Un suceso en C',
      ofA: 'sucesos de A',
      ofB: 'sucesos de B',
      ofC: 'sucesos de C',
    },
  },
}

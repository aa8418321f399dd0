// Draws clean scans of pages that a word processor has set, in the fonts that `.ci/servers office-fonts` installs.
import path from 'node:path';
import { createCanvas, GlobalFonts } from '@napi-rs/canvas';
import type { GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';

/** Free fonts, with the office font that each replaces or resembles, and the file of its light face if it has one. */
export const officeFonts = {
  'Carlito (Calibri)': ['truetype/crosextra/Carlito-Regular.ttf'],
  'Caladea (Cambria)': ['truetype/crosextra/Caladea-Regular.ttf'],
  'Liberation Sans (Arial)': ['truetype/liberation/LiberationSans-Regular.ttf'],
  'Liberation Serif (Times New Roman)': ['truetype/liberation/LiberationSerif-Regular.ttf'],
  'Liberation Mono (Courier New)': ['truetype/liberation/LiberationMono-Regular.ttf'],
  'Nimbus Sans Narrow (Arial Narrow)': ['opentype/urw-base35/NimbusSansNarrow-Regular.otf'],
  'P052 (Book Antiqua)': ['opentype/urw-base35/P052-Roman.otf'],
  'DejaVu Sans (Verdana)': ['truetype/dejavu/DejaVuSans.ttf', 'truetype/dejavu/DejaVuSans-ExtraLight.ttf'],
  'Open Sans (Segoe UI)': ['truetype/open-sans/OpenSans-Regular.ttf', 'truetype/open-sans/OpenSans-Light.ttf'],
  Lato: ['truetype/lato/Lato-Regular.ttf', 'truetype/lato/Lato-Light.ttf'],
  Inter: ['opentype/inter/Inter-Regular.otf', 'opentype/inter/Inter-Light.otf'],
  'URW Gothic (Century Gothic)': ['opentype/urw-base35/URWGothic-Book.otf'],
} as const;

export interface Typesetting {
  /** Below /usr/share/fonts. */
  readonly files: readonly [normal: string, light?: string];
  readonly dpi: number;
  readonly points?: number;
  /** Takes the light face, or else thins the strokes as a scanner with a bright setting does. */
  readonly thin?: boolean;
  readonly justified?: boolean;
}

/** In letter sizes. */
const measures = { margin: 3, leading: 1.35, thinning: 0.022 } as const;

export function officePage(lines: readonly string[], setting: Typesetting): GreyImage {
  const { files, dpi, points = 11, thin, justified } = setting;
  const size = (points * dpi) / 72;
  const font = `${size}px "${familyOf((thin && files[1]) || files[0])}"`;
  const ruler = Object.assign(createCanvas(1, 1).getContext('2d'), { font });
  const widthOf = (text: string): number => ruler.measureText(text).width;
  const [longest, margin] = [Math.max(...lines.map(widthOf)), measures.margin * size];
  const width = Math.ceil(longest + 2 * margin);
  const height = Math.ceil(lines.length * measures.leading * size + 2 * margin);
  const context = createCanvas(width, height).getContext('2d');
  context.fillStyle = 'white';
  context.fillRect(0, 0, width, height);
  Object.assign(context, { font, fillStyle: 'black', strokeStyle: 'white', lineWidth: measures.thinning * size });
  for (const [row, line] of lines.entries()) {
    const y = margin + (row + 0.7) * measures.leading * size;
    context.wordSpacing = `${justified ? (longest - widthOf(line)) / (line.split(' ').length - 1) : 0}px`;
    context.fillText(line, margin, y);
    if (thin && !files[1]) context.strokeText(line, margin, y);
  }
  const { data } = context.getImageData(0, 0, width, height);
  return { width, height, pixels: new Uint8Array(width * height).map((_, at) => data[4 * at] ?? 255) };
}

/** Each file is a family of its own, so that no other face can stand in for it. */
function familyOf(file: string): string {
  const family = `scan-${path.parse(file).name}`;
  if (GlobalFonts.has(family) || GlobalFonts.registerFromPath(path.join('/usr/share/fonts', file), family))
    return family;
  throw new Error(`The font ${file} is not installed. Run .ci/servers office-fonts.`);
}

export const officeMinutes = {
  eng: [
    'Minutes of the meeting of Alder Falls Parish Council on 12 March 2024',
    'Present: Julian Trimble, Miriam Yardley, Helen Ashdown and Tom Waverley.',
    'The clerk read a letter from a resident of Willow Way about the hall.',
    'If it is a fire risk, the committee will take it up at its first meeting in July.',
    'A quotation of £1,417.50 for a fence at the far end of the pond was accepted.',
    'Members thanked the staff of the library for running the summer fair.',
    'The motion to apply for a grant (item 11) was carried by 7 votes to 1.',
    'An inspection of the building will be arranged by the county surveyor.',
    'There being no further business, the chair closed the meeting at 9.15 pm.',
  ],
  dan: [
    'Referat af møde i Teknisk Udvalg den 17. marts 2021 kl. 15.30 på rådhuset',
    'Til stede var Jytte Thygesen, Villy Holm, Tove Kjær og Søren Lillelund.',
    'Forvaltningen indstiller, at der gives en bevilling på 411.000 kr. til ny cykelsti.',
    'Sagen har været i høring i fire uger, og der er ikke kommet indsigelser til den.',
    'Udvalget tiltrådte indstillingen, idet et flertal ønsker at følge sagen tæt.',
    'Formanden orienterede om trafikken ved skolen og om lys på stien til hallen.',
    'Et forslag om at flytte biblioteket blev forkastet med 4 stemmer mod 3.',
    'Næste møde holdes i april, hvor regnskabet for sidste år bliver lagt frem.',
    'Der var ikke flere sager til behandling, og mødet sluttede i god ro og orden.',
  ],
} as const;

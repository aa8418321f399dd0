// Finds the addresses that a page leads to without a plain link. No script is run, and no form is posted.
//
//   <a onclick="window.open('/files/may.pdf')">   <button data-url="?page=2">   <select name="year"><option>2023
import iconv from 'iconv-lite';
import { findAll, textOf } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { closest, type HtmlElement } from '../tree.ts';

/** Like a browser, it encodes the path as UTF-8, and the query as the page is encoded. */
export function resolver(base: string, encoding: string): (target: string) => URL | null {
  const isLegacy = !encoding.startsWith('UTF') && iconv.encodingExists(encoding);
  const bytesOf = (text: string): string =>
    Array.from(iconv.encode(text, encoding), (byte) => `%${byte.toString(16).padStart(2, '0').toUpperCase()}`).join('');
  return (target) => {
    const at = isLegacy && target.includes('?') ? target.indexOf('?') : target.length;
    const url = URL.parse(target.slice(0, at) + target.slice(at).replace(/\P{ASCII}{1,500}/gu, bytesOf), base);
    if (!url || !/^https?:$/.test(url.protocol) || url.href.length >= 4_000) return null;
    url.hash = '';
    return url;
  };
}

const opening =
  /(?:\bopen\(|\blocation(?:\.href)? ?= ?|\blocation\.(?:assign|replace)\() ?['"]([^'"]{1,1000})['"](?! ?\+)/;
const quotedPath = /[(,] ?['"]((?:https?:)?\/[^'"\s]{2,1000}|[^'"]{1,1000}\.(?:pdf|docx?|odt|rtf))['"](?! ?\+)/i;

export const isPlainLink = ({ name, attributes: { href = '' } }: HtmlElement): boolean =>
  /^(?:a|area)$/.test(name) && !/^(?:$|#|javascript:)/i.test(href.trim());

export function handlerTarget({ attributes }: HtmlElement): string | undefined {
  const code = `${attributes.onclick ?? ''} ${attributes.href ?? ''}`;
  const data = ['href', 'url', 'link', 'file', 'next', 'next-url'].map((name) => attributes[`data-${name}`]);
  return (opening.exec(code) ?? quotedPath.exec(code))?.[1] ?? [...data, attributes['hx-get']].find(isAddress);
}

const isAddress = (text = ''): boolean => /^(?:https?:|\.{0,2}\/|\?)|^[^\s#]{1,300}\.[a-z]{3,4}(?:\?|$)/i.test(text);

const media = /youtu|vimeo|\bmaps?\b|openstreetmap|googletagmanager|facebook|twitter|instagram|captcha|cookie|consent/i;

export function frameTarget({ name, attributes }: HtmlElement): string | undefined {
  if (!/^(?:i?frame|embed|object)$/.test(name) || [attributes.width, attributes.height].includes('0')) return undefined;
  const target = attributes['data-src'] ?? attributes.src ?? attributes.data;
  return target && !media.test(target.split('?')[0] ?? '') ? target : undefined;
}

/** A later refresh signs the visitor out, or reloads the page. */
const maxRefreshSeconds = 15;

/** A script counts only on a page that is otherwise empty. */
export function refreshTarget(elements: readonly HtmlElement[], isEmpty: boolean): string | undefined {
  const meta = elements.find(({ attributes }) => attributes['http-equiv']?.toLowerCase() === 'refresh');
  const [, seconds, target] =
    /^(\d{1,9})[.\d]{0,9}[ ;,]{1,9}(?:url ?= ?)?['"]?([^'"]{1,2000})/i.exec(meta?.attributes.content?.trim() ?? '') ??
    [];
  if (target && (isEmpty || Number(seconds) <= maxRefreshSeconds)) return target;
  const scripts = isEmpty ? elements.filter(({ name }) => name === 'script').map((each) => textOf(each)) : [];
  return scripts.map((code) => code.length < 300 && opening.exec(code)?.[1]).find((each) => typeof each === 'string');
}

const optionsOf = (select: HtmlElement): { text: string; value: string; isSelected: boolean }[] =>
  findAll(select, 'option').map((option) => {
    const text = textOf(option).trim();
    return { text, value: option.attributes.value ?? text, isSelected: 'selected' in option.attributes };
  });

const maxOptions = 300;

/** The options of a menu, each with the address that choosing it gives. Without one, it needs a script or a post. */
export function choicesOf(select: HtmlElement, address: string): { text: string; target: string | undefined }[] {
  const form = closest(select, ({ name }) => name === 'form');
  const { name: own } = select.attributes;
  const isSent = form && own && !/post/i.test(form.attributes.method ?? '');
  const fields = isSent ? findAll(form, ({ name }) => /^(?:input|select)$/.test(name)).slice(0, 50) : [];
  const pairs = (fields as HtmlElement[]).flatMap((field) => {
    const { name, type = '', value = '' } = field.attributes;
    const isLeftOut = /^(?:checkbox|radio)$/i.test(type)
      ? !('checked' in field.attributes)
      : /^(?:submit|button|image|reset|file|password)$/i.test(type);
    const options = optionsOf(field);
    const chosen = options.find(({ isSelected }) => isSelected) ?? options[0];
    return name && !isLeftOut ? { field, name, value: chosen?.value ?? value } : [];
  });
  const action = (form?.attributes.action || address).split(/[?#]/)[0];
  // Other characters are left to the resolver, which knows the encoding.
  const escaped = (text: string): string =>
    text.replace(/\p{ASCII}{1,500}/gu, (run) => encodeURIComponent(run).replaceAll('%20', '+'));
  const prefix = /location(?:\.href)? ?= ?['"]([^'"]{1,500})['"] ?\+ ?this\./.exec(
    select.attributes.onchange ?? '',
  )?.[1];
  const targetOf = (value: string): string | undefined => {
    if (isAddress(value)) return value;
    if (prefix) return prefix + escaped(value);
    const query = pairs.map((pair) => `${escaped(pair.name)}=${escaped(pair.field === select ? value : pair.value)}`);
    return isSent ? `${action}?${query.join('&')}` : undefined;
  };
  return optionsOf(select)
    .slice(0, maxOptions)
    .flatMap(({ text, value, isSelected }) => (isSelected || !value ? [] : { text, target: targetOf(value) }));
}
